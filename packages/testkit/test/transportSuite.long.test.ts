import { checkPlaintext, SecurityFailed, type SecurityMode, Transport, TransportError } from "@gc/core/Transport"
import { SimulatedNetwork } from "@gc/testkit"
import type { TransportCapabilities } from "@gc/testkit/suites"
import { afterAll, assert, describe, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import { within } from "../src/suites/internal/check.ts"
import { transportSections } from "../src/suites/internal/transport/sections.ts"
import { makeSubject } from "../src/suites/internal/transport/subject.ts"
import { chunkTransport, type Faults, rawStream } from "./support/chunkTransport.ts"
import { closeForgotten } from "./support/forgotten.ts"
import type { Mutant } from "./support/mutation.ts"
import { mutants } from "./support/mutants.ts"

type Service = Transport["Service"]

const capabilities: TransportCapabilities.TransportCapabilities = {
  protocols: ["memory"],
  modes: ["plain", "psk"],
  refusal: true,
  remoteHost: "a",
  buffered: 400_000,
  // Be generous, because a hundred of these tests run at once in one process.
  patience: "15 seconds"
}

/** A shorter timeout for transports that are known to be broken. */
const shortTimeout = { patience: "1 second" } as const

const checks = new Map(transportSections.flatMap((section) => section.checks).map((check) => [check.name, check]))

/** Runs a check on a transport. A check that does not end has failed. */
const outcome = Effect.fnUntraced(function* (
  name: string,
  mode: SecurityMode,
  makeTransport: (memory: Service) => Service,
  more: Partial<TransportCapabilities.TransportCapabilities> = {}
) {
  const network = yield* SimulatedNetwork.make()
  const check = checks.get(name)
  assert(check !== undefined, `there is a check "${name}"`)
  const subject = makeSubject(
    makeTransport(network.transport("a")),
    { ...capabilities, raw: rawStream(network.transport("b")), ...more },
    mode
  )
  const run = Effect.scoped(check.run(subject))
  return yield* Effect.exit(
    within(Duration.seconds(more.patience === undefined ? 20 : 4), name, run.pipe(Effect.catch(Effect.die)))
  )
})

const faults: ReadonlyArray<readonly [mode: SecurityMode, faults: Faults, caughtBy: string]> = [
  ["psk", { handshakesInTurn: true }, "silent connections do not block others"],
  ["psk", { forgetsPending: true }, "a listener closes within a second despite a silent connection, and ends it"],
  ["psk", { breaksWithAPeer: true }, "connections that close at once do no harm"],
  ["psk", { acceptsFirstKeyOnly: true }, "a listener accepts any of its keys"],
  ["psk", { acceptsAnyKey: true }, "a dialer with a wrong key is refused, and the listener continues"],
  ["psk", { acceptsAnyIdentity: true }, "a dialer with an unknown identity is refused, and the listener continues"],
  ["psk", { acceptsPlain: true }, "a dialer in plain mode is refused, and the listener continues"],
  ["psk", { dialsPlain: true }, "a dial to a listener in plain mode fails"],
  ["psk", { opensWithoutKey: true }, "listen and dial fail without a key"],
  ["psk", { oneBindingForAll: true }, "each connection has its own channel binding, which both ends know"],
  ["plain", { judgesWholeFrames: true }, "a frame with a too large length is refused before its body"],
  ["plain", { skipsEmptyFrames: true }, "an empty frame is malformed, and frames before it are received"],
  ["plain", { countsWholeFrames: true }, "a frame can arrive byte by byte, and each byte is counted"],
  ["plain", { givesPartOfAFrame: true }, "a connection that ends inside a frame delivers no part of it"]
]

const silentCheck = "a dial to a silent address can be interrupted at once, and leaves no socket open"

const foreignChecks = [
  "a dialer with foreign credentials is refused, and the listener continues",
  "a dial to a listener with foreign credentials fails"
]

const plaintextCheck = "a plain dial to another machine fails unless it is allowed"

afterAll(closeForgotten)

const notices = ({ caughtBy, mutate }: Mutant) =>
  Effect.gen(function* () {
    for (const check of caughtBy) {
      const sound = yield* outcome(check, "plain", (memory) => memory)
      assert.isTrue(Exit.isSuccess(sound), `"${check}" passes for a correct transport: ${String(sound)}`)
      const broken = yield* outcome(check, "plain", mutate, shortTimeout)
      assert.isTrue(Exit.isFailure(broken), `"${check}" fails for this one`)
    }
  })

const forgetsSockets = (mutant: Mutant) => mutant.name.startsWith("forgets a socket")

describe("transportSuite", { concurrent: true }, () => {
  for (const mutant of mutants.filter((each) => !forgetsSockets(each))) {
    it.live(`fails for a transport that ${mutant.name}`, () => notices(mutant))
  }

  for (const [mode, fault, check] of faults) {
    it.live(`fails for a byte-stream transport with the bug ${Object.keys(fault).join()}`, () =>
      Effect.gen(function* () {
        const sound = yield* outcome(check, mode, (memory) => chunkTransport(memory))
        assert.isTrue(Exit.isSuccess(sound), `"${check}" passes for a correct transport: ${String(sound)}`)
        const broken = yield* outcome(check, mode, (memory) => chunkTransport(memory, fault), shortTimeout)
        assert.isTrue(Exit.isFailure(broken), `"${check}" fails for this one`)
      })
    )
  }

  it.live("fails for a transport that dials other machines in plain mode", () =>
    Effect.gen(function* () {
      const unanswered = (memory: Service): Service => ({ ...memory, dial: () => Effect.never })
      const careful = (memory: Service): Service => ({
        ...memory,
        dial: (address, security) => Effect.andThen(checkPlaintext("careful", address, security), Effect.never)
      })
      const protocols = { protocols: ["pigeon"] } as const
      assert.isTrue(Exit.isSuccess(yield* outcome(plaintextCheck, "plain", careful, protocols)))
      assert.isTrue(
        Exit.isFailure(yield* outcome(plaintextCheck, "plain", unanswered, { ...protocols, ...shortTimeout }))
      )
    })
  )

  it.live("notices a transport whose dial to a silent address cannot be interrupted", () =>
    Effect.gen(function* () {
      const network = yield* SimulatedNetwork.make()
      const silent = Effect.map(
        network.transport("b").listen({ mode: "plain", psks: [], allowPlaintext: true }),
        ({ addresses }) => addresses[0]!
      )
      const patient = (memory: Service): Service => {
        const chunks = chunkTransport(memory)
        return { ...chunks, dial: (address, security) => Effect.uninterruptible(chunks.dial(address, security)) }
      }
      const memory = () => chunkTransport(network.transport("a"))
      const sound = yield* outcome(silentCheck, "psk", memory, { silent })
      assert.isTrue(Exit.isSuccess(sound), String(sound))
      const broken = yield* outcome(silentCheck, "psk", () => patient(network.transport("a")), {
        silent,
        ...shortTimeout
      })
      assert.isTrue(Exit.isFailure(broken))
    })
  )

  for (const check of foreignChecks) {
    it.live(`fails for a transport that trusts foreign credentials: ${check}`, () =>
      Effect.gen(function* () {
        const network = yield* SimulatedNetwork.make()
        const memory = network.transport("a")
        const foreignPorts = new Set<number>()
        const refused = Effect.fail(
          new TransportError({
            transport: "memory",
            address: "",
            reason: new SecurityFailed({ detail: "foreign credentials" })
          })
        )
        const careful: Service = {
          ...memory,
          dial: (address, security) => (foreignPorts.has(address.port) ? refused : memory.dial(address, security))
        }
        const foreign: Service = {
          ...memory,
          dial: () => refused,
          listen: (security) =>
            Effect.tap(memory.listen(security), ({ addresses }) =>
              Effect.sync(() => addresses.forEach(({ port }) => foreignPorts.add(port)))
            )
        }
        const sound = yield* outcome(check, "mtls", () => careful, { stranger: Layer.succeed(Transport, foreign) })
        assert.isTrue(Exit.isSuccess(sound), String(sound))
        const trusted = { stranger: Layer.succeed(Transport, memory), ...shortTimeout }
        assert.isTrue(Exit.isFailure(yield* outcome(check, "mtls", () => memory, trusted)))
      })
    )
  }

  it("has, for each of its checks, a deliberately broken transport that the check catches", () => {
    const seen = [
      ...mutants.flatMap((mutant) => mutant.caughtBy),
      ...faults.map(([, , name]) => name),
      plaintextCheck,
      silentCheck,
      ...foreignChecks
    ]
    assert.deepStrictEqual(
      [...checks.keys()].filter((name) => !seen.includes(name)),
      []
    )
  })
})

// These checks count the sockets of the whole process.
describe("the socket-leak checks of transportSuite", () => {
  for (const mutant of mutants.filter(forgetsSockets)) {
    it.live(`fails for a transport that ${mutant.name}`, () => notices(mutant))
  }
})

it.live("the check of a dial that is interrupted before it starts doesn't start that dial itself", () =>
  Effect.gen(function* () {
    // A transport that reaches its listener at once, as one over a MessagePort does, would fail the check otherwise.
    let started = 0
    const counting = (memory: Service): Service => ({
      ...memory,
      dial: (address, security) => Effect.suspend(() => (started++, memory.dial(address, security)))
    })
    const exit = yield* outcome("a dial that is interrupted before it starts opens nothing", "plain", counting)
    assert.deepStrictEqual([Exit.isSuccess(exit), started], [true, 1])
  })
)
