/** Node.js, and the versions of Bun and Deno that scripts/tools/runtimes pins. */
import { createServer } from "node:net"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"

export const allRuntimes = ["node", "bun", "deno"] as const

export type Runtime = (typeof allRuntimes)[number]

const folder = fileURLToPath(new URL("../../../scripts/tools/runtimes/node_modules", import.meta.url))

/** The executable of each runtime. Bun's has the same name on every platform. */
export const executables: Readonly<Record<Runtime, string>> = {
  node: process.execPath,
  bun: join(folder, "bun", "bin", "bun.exe"),
  deno: join(folder, "deno", process.platform === "win32" ? "deno.exe" : "deno")
}

/** Variables for the processes of Bun and Deno. Without them, Deno looks for updates and Bun uploads reports of crashes. */
export const offline = { DENO_NO_UPDATE_CHECK: "1", DO_NOT_TRACK: "1" } as const

/** Neither Bun nor Deno may download a package that is missing, as they otherwise would. */
const flags: Readonly<Record<Runtime, ReadonlyArray<string>>> = {
  node: ["--no-warnings"],
  bun: ["--no-install"],
  deno: ["run", "--allow-all", "--cached-only", "--no-lock", "--node-modules-dir=manual"]
}

/** The command that runs a program in a runtime. Call `installRuntimes` first, and add `offline` to the variables. */
export const inRuntime = (
  runtime: Runtime,
  program: URL | string,
  ...args: ReadonlyArray<string>
): ReadonlyArray<string> => [
  executables[runtime],
  ...flags[runtime],
  program instanceof URL ? fileURLToPath(program) : program,
  ...args
]

/**
 * Takes the lock of the installation, and returns the function that releases it, or `undefined` if another process holds it. The lock is an
 * abstract socket, which ends with its process. Only Linux has those.
 */
const lock = (): Promise<(() => void) | undefined> =>
  new Promise((resolve) => {
    if (process.platform !== "linux") return resolve(() => {})
    const server = createServer((socket) => socket.destroy())
    server.once("error", ({ code }: NodeJS.ErrnoException) => resolve(code === "EADDRINUSE" ? undefined : () => {}))
    server.listen({ path: "\0gc-install-runtimes", exclusive: true }, () => resolve(() => server.close()))
  })

/**
 * Installs Bun and Deno unless they are up to date. That is a download of about 250 MB, so quick tests must not call it. Test files that
 * run side by side take turns.
 */
export const installRuntimes = async (): Promise<void> => {
  const { ensureTools } = (await import(new URL("../../../scripts/setup/install.mjs", import.meta.url).href)) as {
    readonly ensureTools: (name: string) => Promise<string>
  }
  let release = await lock()
  while (release === undefined) release = await sleep(100).then(lock)
  try {
    await ensureTools("runtimes")
  } finally {
    release()
  }
}
