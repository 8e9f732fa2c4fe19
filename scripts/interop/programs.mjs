import { accessSync, constants, readdirSync } from "node:fs"
import { delimiter, join } from "node:path"

/** The programs that the interop tests and the tests in network namespaces start, with their Debian packages. */
const programs = {
  chromium: "chromium",
  dnsmasq: "dnsmasq-base",
  named: "bind9",
  epmd: "erlang-base",
  erl: "erlang-base",
  elixir: "elixir",
  haproxy: "haproxy",
  ip: "iproute2",
  iptables: "iptables",
  nginx: "nginx-light",
  postgres: "postgresql",
  pgbouncer: "pgbouncer",
  prometheus: "prometheus",
  promtool: "prometheus",
  "redis-server": "redis-server",
  "systemd-analyze": "systemd",
  zsh: "zsh"
}

/** Programs from conda-forge, with their packages. Debian 12 has none of them but etcd. */
const fromCondaForge = {
  consul: "consul",
  coredns: "coredns",
  "docker-compose": "docker-compose",
  etcd: "etcd",
  "kube-apiserver": "kubernetes-server=1.34",
  kubectl: "kubernetes-client=1.34",
  nomad: "nomad",
  "valkey-server": "valkey-server"
}

/** The folder for the packages of conda-forge. */
const condaFolder = "/opt/gc-programs"

const isProgram = (path) => {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** The folder of the newest PostgreSQL server. Debian has one for each version, which may contain only clients. */
const postgresFolders = () => {
  try {
    const versions = readdirSync("/usr/lib/postgresql").sort((one, other) => Number(other) - Number(one))
    const folders = versions.map((version) => `/usr/lib/postgresql/${version}/bin`)
    return folders.filter((folder) => isProgram(join(folder, "postgres"))).slice(0, 1)
  } catch {
    return []
  }
}

/** Folders of servers. In Debian, they are not on the PATH of normal users. */
const serverFolders = ["/usr/sbin", "/sbin", ...postgresFolders(), join(condaFolder, "bin")]

/** Adds the folders of servers to a PATH. */
export const pathWithServers = (path = "") => {
  const folders = path.split(delimiter).filter((folder) => folder !== "")
  return [...folders, ...serverFolders.filter((folder) => !folders.includes(folder))].join(delimiter)
}

const missingOf = (packages, path) =>
  Object.entries(packages).filter(
    ([program]) => !path.split(delimiter).some((folder) => isProgram(join(folder, program)))
  )

/** The programs that are not on a PATH, with their packages. */
export const missingPrograms = (path, needed = Object.keys({ ...programs, ...fromCondaForge })) =>
  [
    ...missingOf(programs, path).map(([program, debianPackage]) => ({ program, debianPackage })),
    ...missingOf(fromCondaForge, path).map(([program, condaPackage]) => ({ program, condaPackage }))
  ].filter(({ program }) => needed.includes(program))

/** The packages of programs, each once. */
export const packagesOf = (missing, kind = "debianPackage") => [
  ...new Set(missing.flatMap(({ [kind]: name }) => (name === undefined ? [] : [name])))
]

/** The commands that install missing programs, as root. The one for conda-forge replaces its folder, and so installs all. */
export const installCommands = (missing) => {
  const debian = packagesOf(missing)
  const isComplete = packagesOf(missing, "condaPackage").length === 0
  const conda = Object.values(fromCondaForge).join(" ")
  return [
    ...(debian.length > 0 ? [`apt-get update && apt-get install --no-install-recommends ${debian.join(" ")}`] : []),
    ...(isComplete ? [] : [`micromamba create -y -p ${condaFolder} -c conda-forge ${conda}`])
  ]
}

/** The error message for programs that a task needs. */
const describeMissing = (missing, task) =>
  [
    `npm run ${task} needs programs that are not installed:`,
    ...missing.map(({ condaPackage, debianPackage, program }) => {
      const from = debianPackage === undefined ? `conda-forge, ${condaPackage}` : `the Debian package ${debianPackage}`
      return `  ${program.padEnd(15)} from ${from}`
    }),
    "Install them, as root:",
    ...installCommands(missing).map((line) => `  ${line}`),
    `Then run "npm run ${task}" again. "npm test" does not need them.`
  ].join("\n")

/** Puts the servers on the PATH, and fails if a program is missing: a skipped test would look like a passed one. */
export const requirePrograms = (task, needed) => {
  process.env.PATH = pathWithServers(process.env.PATH)
  const missing = missingPrograms(process.env.PATH, needed)
  if (missing.length > 0) throw new Error(describeMissing(missing, task))
}

/** vitest calls this before the interop tests. */
export const setup = () => requirePrograms("test:interop")
