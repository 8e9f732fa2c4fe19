/**
 * A node with a counter, and with a second extension whose `onFrame` is slow. Its arguments are the addresses of its peers. It
 * reads the commands `count` and `flood NODE FRAMES` from stdin.
 */
import { Address, Cluster, Extension, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Redacted, Stream } from "effect"
import { createInterface } from "node:readline"
import * as Counter from "../../src/Counter.ts"

const say = (line: string) => void process.stdout.write(`${line}\n`)

/** Blocks the event loop, without taking CPU time from other tests. */
const block = (millis: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis)

const program = Effect.gen(function* () {
  const hits = yield* Counter.make("hits")
  // This runs just before the counter closes, so only its `goodbye` step can share the increase.
  yield* Effect.addFinalizer(() => Effect.sync(hits.increment))
  yield* Stream.tick("100 millis").pipe(
    Stream.map(hits.total),
    Stream.changes,
    Stream.runForEach((total) => Effect.sync(() => say(`total ${total}.`))),
    Effect.forkScoped
  )

  const slow = yield* Extension.make("example.slow")
  let handled = 0
  slow.listen({
    onMember: ({ _tag, member }) => say(`${_tag} ${member.name}`),
    onFrame: () => {
      block(5)
      if (++handled % 100 === 0) say(`handled ${handled}.`)
    }
  })

  say(`ready ${slow.self.name} ${Address.format(slow.self.addresses[0]!)}`)
  createInterface(process.stdin).on("line", (line) => {
    const [command, node = "", frames] = line.split(" ")
    if (command === "count") hits.increment()
    else
      slow.fork(
        Effect.orDie(Effect.replicateEffect(slow.send(node, new Uint8Array(16)), Number(frames), { discard: true }))
      )
  })
  return yield* Effect.never
})

const ClusterLive = Cluster.layer({ cluster: "test", cookie: Redacted.make(process.env["GC_COOKIE"]!) }).pipe(
  Layer.provide([Static.layer(process.argv.slice(2)), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(program.pipe(Effect.scoped, Effect.provide(ClusterLive)))
