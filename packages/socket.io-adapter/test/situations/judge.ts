/**
 * Holds calls to the promise in the guide to WebSockets. The judge has no model of the adapter. It only knows when each
 * client came and went, as its server saw it. All times are ticks of one counter.
 */

/** A client, or a server as the receiver of `serverSideEmit`. */
export interface Receiver {
  readonly id: string
  /** The name of its socket.io server. */
  readonly server: string
  readonly namespace: string
  readonly rooms: ReadonlyArray<string>
  /** From when calls have to reach it. While this is `Infinity`, they only may. */
  cameAt: number
  goneAt: number
  /** The numbers of the calls that its server has applied to it, in order. */
  readonly applied: Array<number>
  /** The numbers of the events that have arrived with the right bytes, in order. */
  readonly heard: Array<number>
}

export const isSteady = ({ cameAt, goneAt }: Receiver) => cameAt < Infinity && goneAt === Infinity

export const methods = [
  "emit",
  "emitWithAck",
  "fetchSockets",
  "socketsJoin",
  "socketsLeave",
  "disconnectSockets",
  "serverSideEmit",
  "serverSideEmitWithAck"
] as const

export type Method = (typeof methods)[number]

export type Limit =
  | "a crash or a broken link"
  | "a stall while a link was replaced"
  | "a paused server"
  | "a new server"
  | "a client went before it acknowledged"
  | "the caller's node has left"
  | "the test's event loop was blocked"

export interface Call {
  readonly number: number
  readonly method: Method
  /** The name of the socket.io server that made the call. */
  readonly server: string
  readonly description: string
  readonly at: number
  readonly matches: (receiver: Receiver) => boolean
  /** Returns the limit that lets the call miss a receiver, or only lack its reply. */
  readonly mayMiss: (receiver: Receiver, what: "call" | "reply") => Limit | undefined
  readonly mayTimeOut: () => Limit | undefined
  /** The IDs in a request's result. A reply to another call appears as a text that is no ID. */
  result?: ReadonlyArray<string>
  hasTimedOut?: boolean
  /** The calls after this one, up to this number, were made by handlers that ran before it had returned. */
  lastNested?: number
}

export interface Verdict {
  readonly faults: Array<string>
  /** The limits that have excused a call, with an entry for each call. */
  readonly excuses: Array<Limit>
}

const hasReached = ({ method, number }: Call, { applied, heard }: Receiver) =>
  method === "fetchSockets" || (method.startsWith("emit") ? heard : applied).includes(number)

/** Finds what the calls of a step have failed to do. */
export const judgeStep = (calls: ReadonlyArray<Call>, receivers: ReadonlyArray<Receiver>): Verdict => {
  const verdict: Verdict = { faults: [], excuses: [] }
  for (const call of calls) {
    const excuses = new Set<Limit>()
    const complain = (text: string, limit: Limit | undefined) =>
      limit === undefined ? verdict.faults.push(`${call.description} ${text}`) : excuses.add(limit)
    const matching = receivers.filter((each) => call.matches(each) && each.goneAt > call.at)
    for (const each of matching.filter(({ cameAt, goneAt }) => cameAt < call.at && goneAt === Infinity)) {
      const name = `${each.id} of ${each.server}`
      if (!hasReached(call, each)) complain(`did not reach ${name}`, call.mayMiss(each, "call"))
      else if (call.result?.includes(each.id) === false) complain(`lacks ${name}`, call.mayMiss(each, "reply"))
    }
    const hasLostClient =
      call.method === "emitWithAck" &&
      matching.some((each) => !isSteady(each) && each.applied.includes(call.number) && !call.result?.includes(each.id))
    if (call.hasTimedOut)
      complain("took its whole timeout", hasLostClient ? "a client went before it acknowledged" : call.mayTimeOut())
    verdict.excuses.push(...excuses)
  }
  return verdict
}

/** Finds what calls have done although they must not. No limit excuses that. */
export const judgeExcess = (calls: ReadonlyArray<Call>, receivers: ReadonlyArray<Receiver>): Array<string> => {
  const faults: Array<string> = []
  for (const receiver of receivers) {
    for (const numbers of [receiver.applied, receiver.heard]) {
      const latest = new Map<string, number>()
      for (const [index, number] of numbers.entries()) {
        const { description, lastNested = number, matches, server } = calls[number] as Call
        if (!matches(receiver)) faults.push(`${description} wrongly reached ${receiver.id}`)
        if (numbers.indexOf(number) < index) faults.push(`${description} reached ${receiver.id} twice`)
        // socket.io's own loop over its clients runs their handlers, whose calls then reach the remaining clients first.
        const highest = latest.get(server) ?? -1
        if (highest > (receiver.server === server ? lastNested : number))
          faults.push(`${description} reached ${receiver.id} late`)
        latest.set(server, Math.max(highest, number))
      }
    }
  }
  for (const { at, description, matches, method, result = [] } of calls) {
    const allowed = receivers.filter((each) => matches(each) && (each.goneAt > at || method.startsWith("server")))
    const ids = new Set(allowed.map(({ id }) => id))
    for (const id of result) if (!ids.delete(id)) faults.push(`${description} wrongly returned ${id}`)
  }
  return faults
}
