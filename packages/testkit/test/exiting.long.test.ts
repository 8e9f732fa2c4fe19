import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Network from "@gc/core/Network"
import * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import { once } from "node:events"
import { watch } from "node:fs"
import { type AddressInfo, connect, createServer } from "node:net"
import { exiting } from "../src/suites/internal/discovery/exiting.ts"
import { makeSubject } from "../src/suites/internal/discovery/subject.ts"

const peers = [Peer.fromAddress(Address.make("tcp", "127.0.0.1", 1))] as const

const capabilities = { peers, ends: false, changes: false, fails: false, announces: false, polls: false }

/** Opens something, and returns it with the function that closes it. `port` is that of the fixture's server. */
type Open = (port: number) => readonly [handle: object, close: () => void]

const openWatcher: Open = () => {
  const watcher = watch(import.meta.dirname)
  return [watcher, () => watcher.close()]
}

const openSocket: Open = (port) => {
  const socket = connect(port, "127.0.0.1")
  return [socket, () => socket.destroy()]
}

const openTimer: Open = () => {
  const timer = setInterval(() => {}, 60_000)
  return [timer, () => clearInterval(timer)]
}

/** Runs the check with a discovery that keeps something open, and that also waits on Effect's clock. */
const outcome = Effect.fnUntraced(
  function* (open: Open, track: (handle: object) => void, patience: number, isAfterList = false) {
    const server = createServer((socket) => socket.resume())
    yield* Effect.acquireRelease(
      Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")),
      () => Effect.sync(() => server.close())
    )
    const opened = Effect.gen(function* () {
      const [handle, close] = open((server.address() as AddressInfo).port)
      track(handle)
      yield* Effect.addFinalizer(() => Effect.sync(() => (close(), Network.untrack(handle))))
      return Stream.map(Stream.tick("1 minute"), () => Discovery.peers(peers))
    })
    const listAndWatch = Stream.concat(Stream.make(Discovery.peers(peers)), Stream.unwrap(Effect.delay(opened, 200)))
    const looks = () => (isAfterList ? listAndWatch : Stream.unwrap(opened))
    const layer = Layer.succeed(Discovery.Discovery, Discovery.make({ name: "own", looks }))
    yield* exiting.checks[0]!.run(yield* makeSubject({ layer }, { ...capabilities, patience }))
  },
  Effect.scoped,
  Effect.exit
)

describe.each([
  ["a watcher", openWatcher, "FSEVENTWRAP"],
  ["a socket", openSocket, "TCPWRAP"],
  ["a timer", openTimer, "Timeout"]
] as const)("the suite, with a discovery that keeps %s open,", (_, open, type) => {
  it.live("fails, and names the handle and the fix", () =>
    Effect.map(
      outcome(open, () => {}, 1_000),
      (exit) => assert.match(String(exit), new RegExp(`after SIGTERM: ${type}; .*Network.track`))
    )
  )

  it.live("passes if the discovery tracks it", () =>
    Effect.map(outcome(open, Network.track, 20_000), (exit) => assert.strictEqual(exit._tag, "Success", String(exit)))
  )
})

it.live("the suite fails with a discovery that only opens its untracked watch after its first list", () =>
  Effect.map(
    outcome(openSocket, () => {}, 1_000, true),
    (exit) => assert.match(String(exit), /after SIGTERM: TCPWRAP; /)
  )
)
