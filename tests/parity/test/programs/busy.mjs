/** Serves `render`, which blocks for 40 ms. Its arguments are the API, and what else happens to the process. */
import { Effect, Layer, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { writeSync } from "node:fs"
import { mock } from "node:test"

const [api, twist] = process.argv.slice(2)
const fakeTimers = () => mock.timers.enable({ apis: ["setTimeout", "setImmediate"] })

if (twist === "imported") fakeTimers()
const { Address, Cluster, Program } = await import("@gc/core")
const Static = await import("@gc/discovery-static")
const { join } = await import("@gc/node")
const Procedures = await import("@gc/rpc/Procedures")
const Tcp = await import("@gc/transport-tcp")
mock.timers.reset()

if (twist === "exit") process.on("exit", () => writeSync(1, "exiting\n"))

const exitInFirstBreak = () => {
  const since = performance.now()
  setTimeout(() => (performance.now() - since > 3_000 ? process.exit() : exitInFirstBreak()))
}

const render = ({ id }) => {
  if (twist === "signal" && id === 50) process.kill(process.pid, "SIGTERM")
  if (twist === "exit" && id === 0) exitInFirstBreak()
  if (twist === "exit") writeSync(1, `ran ${id}\n`)
  if (twist === "called" && id === 1) fakeTimers()
  if (twist === "called" && id === 5) mock.timers.reset()
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40)
  return id
}

/** Waits for a value that is already there, such as a cached setting. */
const renderLater = async (payload) => render(await payload)

const tcp = { host: "127.0.0.1", port: 0 }

if (api === "node") {
  const cluster = await join({ cluster: "parity", transport: { tcp }, discovery: { static: { nodes: [] } } })
  cluster.serve("render", twist === "awaits" ? renderLater : render)
  console.log(`listening at ${cluster.self.addresses[0]}`)
} else {
  const group = RpcGroup.make(Rpc.make("render", { payload: { id: Schema.Int }, success: Schema.Int }))
  const handle = (payload) =>
    twist === "awaits" ? Effect.promise(() => renderLater(payload)) : Effect.sync(() => render(payload))
  const layer = Procedures.layerServer(group).pipe(
    Layer.provide(group.toLayer({ render: handle })),
    Layer.provideMerge(Cluster.layer({ cluster: "parity" })),
    Layer.provide([Static.layer([]), Tcp.layer(tcp)])
  )
  const announce = Cluster.Cluster.useSync(({ self }) =>
    console.log(`listening at ${Address.format(self.addresses[0])}`)
  )
  Program.run(Effect.provide(Effect.andThen(announce, Effect.never), layer))
}
