/** A DNS server with SRV records of the nodes: dnsmasq if it is installed, and otherwise a minimal one in this process. */
import { freePort } from "@gc/harness/ports"
import { HarnessError, type Slot } from "@gc/harness/slots"
import { start } from "@gc/harness/start"
import { decode, encode, type SrvAnswer, type StringAnswer } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { spawnSync } from "node:child_process"
import { createSocket, type Socket } from "node:dgram"

const domain = "_gc._tcp.nodes.test"

/** From Debian's package dnsmasq-base. */
const program = "dnsmasq"

/** A DNS server on loopback that scenarios kill and restart. */
export interface NameServer {
  readonly program: string
  readonly source: { readonly by: "dns"; readonly domain: string; readonly server: string }
  /** Starts the server with the records of these nodes. It runs until `kill`, or until the scope closes. */
  readonly serve: (slots: ReadonlyArray<Slot>) => Effect.Effect<void, HarnessError>
  readonly kill: Effect.Effect<void>
}

type Serve = (port: number, slots: ReadonlyArray<Slot>) => Effect.Effect<void, HarnessError, Scope.Scope>

const targetOf = (index: number): string => `n${index + 1}.nodes.test`

const answerTo = (bytes: Buffer, slots: ReadonlyArray<Slot>): Buffer => {
  const { id = 0, questions = [] } = decode(bytes)
  const services = slots.map(({ port }, index): SrvAnswer => ({
    type: "SRV",
    name: domain,
    ttl: 0,
    data: { target: targetOf(index), port }
  }))
  const addresses = slots.map(({ host }, index): StringAnswer => ({
    type: "A",
    name: targetOf(index),
    ttl: 0,
    data: host
  }))
  const [question] = questions
  const answers = [...services, ...addresses].filter(
    ({ name, type }) => name === question?.name && type === question.type
  )
  return encode({ type: "response", id, questions, answers, additionals: question?.type === "SRV" ? addresses : [] })
}

const scripted: Serve = (port, slots) =>
  Effect.asVoid(
    Effect.acquireRelease(
      Effect.callback<Socket, HarnessError>((resume) => {
        const socket = createSocket("udp4")
        const onError = (error: Error) =>
          resume(Effect.fail(new HarnessError({ what: `the DNS server failed: ${error.message}` })))
        socket.once("error", onError)
        socket.on("message", (bytes, from) => socket.send(answerTo(bytes, slots), from.port, from.address))
        socket.bind(port, "127.0.0.1", () => resume(Effect.succeed(socket)))
      }),
      (socket) => Effect.sync(() => socket.close())
    )
  )

const dnsmasq: Serve = Effect.fnUntraced(function* (port, slots) {
  const args = [
    "--keep-in-foreground",
    "--conf-file=/dev/null",
    "--pid-file=",
    "--no-resolv",
    "--no-hosts",
    "--local=/test/",
    "--listen-address=127.0.0.1",
    "--bind-interfaces",
    `--port=${port}`,
    ...(process.getuid?.() === 0 ? ["--user=root"] : []),
    ...slots.map((slot, index) => `--srv-host=${domain},${targetOf(index)},${slot.port}`),
    ...slots.map(({ host }, index) => `--host-record=${targetOf(index)},${host}`)
  ]
  yield* start([program, ...args])
  yield* untilAnswered(port).pipe(
    Effect.timeoutOrElse({
      duration: "20 seconds",
      orElse: () => Effect.fail(new HarnessError({ what: `dnsmasq does not answer at 127.0.0.1:${port}` }))
    })
  )
})

/** Queries the server until it answers. */
const untilAnswered = (port: number): Effect.Effect<void> =>
  Effect.callback((resume) => {
    const socket = createSocket("udp4")
    const question = encode({ type: "query", id: 1, questions: [{ type: "SRV", name: domain }] })
    const timer = setInterval(() => socket.send(question, port, "127.0.0.1"), 20)
    socket.on("error", () => {})
    socket.once("message", () => resume(close))
    const close = Effect.sync(() => {
      clearInterval(timer)
      socket.close()
    })
    return close
  })

/** The version of dnsmasq, or `undefined` if it is not installed. */
const version = (): string | undefined =>
  /^Dnsmasq version \S+/.exec(spawnSync(program, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[0]

/** Chooses a port and a server. `serve` starts it. */
export const makeNameServer = Effect.fnUntraced(function* (
  kind: "real" | "scripted"
): Effect.fn.Return<NameServer, HarnessError, Scope.Scope> {
  const real = kind === "real" ? version() : undefined
  const port = yield* Effect.promise(freePort)
  const outer = yield* Effect.scope
  let running: Scope.Closeable | undefined
  return {
    program: real ?? "the built-in server",
    source: { by: "dns", domain, server: `127.0.0.1:${port}` },
    serve: Effect.fnUntraced(function* (slots) {
      running = yield* Scope.fork(outer)
      yield* Scope.provide((real === undefined ? scripted : dnsmasq)(port, slots), running)
    }),
    kill: Effect.suspend(() => (running === undefined ? Effect.void : Scope.close(running, Exit.void)))
  }
})
