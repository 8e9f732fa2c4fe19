/** Runs the servers of the two app guides behind nginx. Their code and nginx's configuration come from the manual's pages. */
import { Daemon } from "@gc/discovery-epmd"
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { Effect } from "effect"
import { basename, dirname, join } from "node:path"
import { saveProject, sharedCookie } from "../../test/support/project.ts"
import { codeOf } from "@gc/harness/markdown"
import { wholeFiles } from "../../test/support/wholeFiles.ts"

/** A program that takes its port from its first argument or from `PORT`. */
export interface App {
  readonly name: string
  readonly main: string
  readonly files: Readonly<Record<string, string>>
  /** Its `node_modules` folder. Default: that of this package, which has the sources of gc. */
  readonly modules?: string
  /** Its arguments. Default: its port. */
  readonly args?: ReadonlyArray<string>
  /** Its own environment variables. */
  readonly env?: Readonly<Record<string, string>>
}

/** Returns the files that a page tells its reader to save. */
export const filesOf = (page: string): Readonly<Record<string, string>> =>
  Object.fromEntries(wholeFiles.flatMap(({ code, name }) => (dirname(name) === page ? [[basename(name), code]] : [])))

export const effectApp: App = { name: "Effect", main: "main.ts", files: filesOf("docs/guides/effect-app.md") }
export const nodeApp: App = { name: "plain Node", main: "app.mjs", files: filesOf("docs/guides/node-app.md") }

/** A configuration listens on port 80, and has its servers on the ports 3001 to 3003. */
export const manualConfiguration: string = codeOf("docs/deploy/platforms/nginx.md", "nginx").join("")

/** The rest of nginx's configuration. It logs the method of each request, and the servers to which it has tried to send it. */
const surround = (configuration: string): string => `daemon off; master_process off; pid pid;
  events { worker_connections 1024; }
  http {
    log_format servers "$request_method $upstream_addr";
    access_log access.log servers;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((each) => `${each}_temp_path ${each};`).join(" ")}
    ${configuration}
  }`

/** Returns the status of a GET, or 0 if it has no answer. */
export const statusOf = (port: number, path: string): Effect.Effect<number> =>
  Effect.promise((signal) =>
    fetch(`http://127.0.0.1:${port}${path}`, { signal }).then(
      async (response) => (await response.arrayBuffer(), response.status),
      () => 0
    )
  )

/** Starts nginx in front of three ports. `startServer` runs the app on one of them, and waits until it is ready. */
export const startSite = Effect.fnUntraced(function* (app: App, configuration: string) {
  const { files, main, modules } = app
  const epmd = yield* Effect.orDie(Daemon.serve({ host: "127.0.0.1", port: 0 }))
  const [port = 0, ...ports] = yield* Effect.promise(() => freePorts(4))
  const onOurPorts = configuration
    .replaceAll("listen 80", `listen 127.0.0.1:${port}`)
    .replaceAll(/:300([123])\b/g, (_, digit: string) => `:${ports[Number(digit) - 1]}`)
  const cwd = yield* saveProject({ ...files, "nginx.conf": surround(onOurPorts) }, modules)
  const nginx = yield* start(["nginx", "-p", cwd, "-c", join(cwd, "nginx.conf"), "-e", "stderr"])
  const waitFor = (what: string, condition: () => Effect.Effect<boolean>, details: () => string) =>
    until(what, condition, { interval: "100 millis", timeout: "1 minute", details })
  const answers = () => Effect.map(statusOf(port, "/find-ready-server"), (status) => status !== 0)
  yield* waitFor("nginx listens", answers, () => nginx.child.stderr)

  const env = { ...sharedCookie, HOME: cwd, ERL_EPMD_PORT: String(epmd.port), GC_TRANSPORT_TCP_HOST: "127.0.0.1" }
  const startServer = Effect.fnUntraced(function* (own: number) {
    const command = node(main, ...(app.args ?? [String(own)]))
    const server = yield* start(command, { cwd, env: { ...env, ...app.env, PORT: String(own) } })
    const isReady = () => Effect.map(statusOf(own, "/ready"), (status) => status === 200)
    yield* waitFor("the server is ready", isReady, () => server.child.stdout + server.child.stderr)
    return server
  })
  return { accessLog: join(cwd, "access.log"), epmdPort: epmd.port, port, ports, startServer }
})
