import { addressTimeout, errorCode } from "@gc/core/LocalMachine"
import * as Effect from "effect/Effect"
import { connect } from "node:net"
import { epmdPort } from "../epmdPort.ts"
import { failed, type Finding, ok, warning } from "./finding.ts"

/** The settings of the source `epmd` that select the daemons to query. */
export interface Settings {
  readonly hosts?: ReadonlyArray<string> | undefined
  readonly port?: number | undefined
  readonly register?: boolean | undefined
  readonly daemon?: unknown
}

/** The maximum size of an answer, in bytes: that of an epmd with 4,096 names. */
const maxAnswer = 2 ** 21

/** The timeout for an answer, in milliseconds. */
const answerTimeout = 3_000

/** The maximum number of names to query. */
const maxNames = 256

/** The delay before names are listed again. A node that was leaving has disappeared by then. */
const recheckDelay = "300 millis"

/** Sends one request, and reads until epmd closes the connection. */
const exchange = (host: string, port: number, request: Buffer): Effect.Effect<Buffer, string> =>
  Effect.callback((resume) => {
    const socket = connect({ host, port, ...addressTimeout(answerTimeout) })
    const parts: Array<Buffer> = []
    let size = 0
    const fail = (why: string): void => {
      socket.destroy()
      resume(Effect.fail(why))
    }
    socket.setTimeout(answerTimeout, () => fail("ETIMEDOUT"))
    socket.on("error", (error) => fail(errorCode(error)))
    socket.on("connect", () => {
      const length = Buffer.alloc(2)
      length.writeUInt16BE(request.length)
      socket.write(Buffer.concat([length, request]))
    })
    socket.on("data", (bytes) => {
      size += bytes.length
      parts.push(bytes)
      if (size > maxAnswer) fail("the response is too long to come from epmd")
    })
    socket.on("end", () => {
      socket.destroy()
      resume(Effect.succeed(Buffer.concat(parts)))
    })
    return Effect.sync(() => socket.destroy())
  })

const line = /^name (.*) at port (\d+)$/
const notEpmd = "the response does not come from epmd"

interface Listed {
  readonly name: string
  readonly port: number
}

/** Lists the names of an epmd. The answer begins with the port of the epmd in four bytes; a line for each name follows. */
const namesAt = (host: string, port: number): Effect.Effect<ReadonlyArray<Listed>, string> =>
  Effect.flatMap(exchange(host, port, Buffer.from([110])), (answer) => {
    if (answer.length < 4 || answer.readUInt32BE(0) > 65_535) return Effect.fail(notEpmd)
    const lines = answer.toString("latin1", 4).split("\n")
    return Effect.succeed(
      lines
        .map((text) => line.exec(text))
        .flatMap((match) => (match === null ? [] : [{ name: match[1] ?? "", port: Number(match[2]) }]))
    )
  })

/** Queries a name. Returns the data that is registered with it; `undefined` if epmd does not know it. */
const queryName = (host: string, port: number, name: string): Effect.Effect<string | undefined, string> =>
  Effect.map(exchange(host, port, Buffer.concat([Buffer.from([122]), Buffer.from(name, "latin1")])), (answer) =>
    answer.length > 12 && answer[0] === 119 && answer[1] === 0 ? answer.toString("latin1", 10) : undefined
  )

/** Whether the first node on this host will serve as epmd, so that a missing epmd is normal. */
export const servesItself = ({ daemon = true, hosts, register = true }: Settings, host: string): boolean =>
  daemon !== false && register && (hosts === undefined || hosts.length === 1) && /^(127\.|localhost$|::1$)/.test(host)

const unreachable = (settings: Settings, host: string, port: number, code: string): Finding => {
  const about = `${host}:${port}`
  if (code !== "ECONNREFUSED") return failed("epmd", about, "epmd_unreachable", code)
  return servesItself(settings, host)
    ? warning("epmd", about, "epmd_not_yet")
    : failed("epmd", about, "epmd_not_running", code)
}

/** Checks that each epmd answers, and that it knows the names that it lists. `node` is the name of this node, if it is configured. */
export const checkEpmd = (settings: Settings, node: string | undefined): Effect.Effect<ReadonlyArray<Finding>> => {
  const port = settings.port ?? epmdPort()
  if (port === undefined) return Effect.succeed([])
  const check = Effect.fnUntraced(function* (host: string) {
    const about = `${host}:${port}`
    const listed = (yield* namesAt(host, port)).slice(0, maxNames)
    const basename = node?.slice(0, node.indexOf("@"))
    const findings = yield* Effect.forEach(
      listed,
      (each) =>
        Effect.gen(function* () {
          const text = yield* queryName(host, port, each.name)
          if (text !== undefined) {
            const isOwn = each.name !== basename || node === undefined || text.includes(` ${node} `)
            return isOwn ? undefined : failed("epmd", about, "name_taken", each.name)
          }
          yield* Effect.sleep(recheckDelay)
          const later = yield* namesAt(host, port)
          return later.some(({ name }) => name === each.name)
            ? failed("epmd", about, "stale_name", `${each.name} at port ${each.port}`)
            : undefined
        }),
      { concurrency: 8 }
    )
    const problems = findings.filter((each) => each !== undefined)
    if (problems.length === 0)
      return [ok("epmd", about, `epmd lists ${listed.length} ${listed.length === 1 ? "name" : "names"}`)]
    return problems
  })
  return Effect.forEach(
    settings.hosts ?? ["127.0.0.1"],
    (host) =>
      Effect.match(check(host), {
        onFailure: (code) => [unreachable(settings, host, port, code)],
        onSuccess: (findings) => findings
      }),
    { concurrency: 8 }
  ).pipe(Effect.map((findings) => findings.flat()))
}
