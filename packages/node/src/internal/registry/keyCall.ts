import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import { type Engine, type Problem, problemText, type Ticket } from "@gc/registry/unstable/Engine"
import { CallError, type CallErrorCode, type GcError } from "../../GcError.ts"
import type { Settings } from "../calls/callSettings.ts"
import { type Caller, PendingCall } from "../calls/pendingCall.ts"
import { StreamCall } from "../calls/streamCall.ts"
import type { Tracing } from "../tracing.ts"

/** What all calls to the keys of one registry share. */
export interface KeyCaller extends Caller {
  readonly engine: Engine
  readonly registry: string
  /** The name that the nodes of the registry serve. */
  readonly served: string
  readonly tracing: Tracing | undefined
}

export interface KeySettings extends Settings {
  readonly waits: boolean
}

const errorOf = ({ registry }: KeyCaller, key: string, problem: Problem): CallError => {
  const { code, isPermanent, mayHaveRun, node } = problem
  return new CallError(code, problemText(registry, key, problem), node, mayHaveRun, isPermanent)
}

/** A miss is an ordinary outcome that strangers can cause, and its stack would cost more than the rest of its call. */
const missOf = (caller: KeyCaller, key: string, problem: Problem): CallError => {
  const limit = Error.stackTraceLimit
  Reflect.set(Error, "stackTraceLimit", 0)
  const error = errorOf(caller, key, problem)
  Reflect.set(Error, "stackTraceLimit", limit)
  return error
}

/** Makes a kind of call go through the line of its `key`, instead of straight to a member. */
// oxlint-disable-next-line typescript/no-explicit-any -- TypeScript demands this signature of a mixin
const throughLine = <Base extends new (...parts: Array<any>) => PendingCall>(base: Base) =>
  class extends base {
    declare key: string
    declare protected readonly caller: KeyCaller
    declare protected readonly settings: KeySettings
    protected ticket: Ticket | undefined
    /** The state in which the call was cancelled. */
    protected cancelled: Problem | undefined

    get waits(): boolean {
      return this.settings.waits
    }

    get wantsResult(): boolean {
      return this.schema === undefined
    }

    onProblem(problem: Problem): void {
      this.release()
      if (problem.code === "notHeld") this.reject(missOf(this.caller, this.key, problem))
      else this.fail(errorOf(this.caller, this.key, problem), problem.node)
    }

    protected override send(): void {
      const detail = this.tooLarge
      if (detail === undefined) this.ticket = this.caller.engine.lines.start(this.key, this)
      else this.onProblem({ code: "notSent", node: "", mayHaveRun: false, detail, isPermanent: true })
    }
  }

class KeyCall extends throughLine(PendingCall) {
  protected override cancel(isOverdue: boolean): void {
    super.cancel(isOverdue)
    this.cancelled = this.ticket && this.caller.engine.lines.cancel(this.ticket, isOverdue)
  }

  protected override errorOf(code: CallErrorCode, node: string, mayHaveRun: boolean, detail?: string): CallError {
    return errorOf(this.caller, this.key, this.cancelled ?? { code, node, mayHaveRun, detail })
  }
}

/** A stream's `node` is set from its first item until it ends. */
class KeyStream extends throughLine(StreamCall) {
  onItems(body: Uint8Array, node: string): void {
    this.node = node
    this.onPart(body)
  }

  protected override confirm(): void {
    if (this.ticket !== undefined) this.caller.engine.lines.confirm(this.ticket)
  }

  protected override cancel(isOverdue: boolean): void {
    super.cancel(isOverdue)
    if (this.ticket?.isOpen === true) this.cancelled = this.caller.engine.lines.cancel(this.ticket, isOverdue)
  }

  protected override release(): void {
    super.release()
    this.node = ""
  }

  protected override errorOf(code: CallErrorCode, node: string, mayHaveRun: boolean, detail?: string): CallError {
    const cancelled = code === "timeout" ? this.cancelled : undefined
    return errorOf(this.caller, this.key, cancelled ?? { code, node, mayHaveRun, detail })
  }
}

/** Creates a call to a key, or a stream from it. */
type Create<Call> = (
  caller: KeyCaller,
  key: string,
  body: string | GcError,
  settings: KeySettings,
  resolve: (result: unknown) => void
) => Call

/** Starts a call's span if the app traces, and encodes the head that carries it. */
const prepare = <C extends PendingCall>(call: C, { engine, tracing }: KeyCaller, key: string, stream?: true): C => {
  call.key = key
  const traced = tracing?.call(engine.fullName, undefined)
  if (traced !== undefined) {
    call.endSpan = traced.end
    call.onSent = traced.onSent
  } else if (stream === undefined) return call
  call.body = ProcedureFormat.encodeHead({ headers: traced?.headers, stream }) + call.body
  return call
}

export const keyCall: Create<PendingCall> = (caller, key, body, settings, resolve) =>
  prepare(new KeyCall(caller, caller.served, body, settings, resolve), caller, key)

export const keyStream: Create<StreamCall> = (caller, key, body, settings, resolve) =>
  prepare(new KeyStream(caller, caller.served, body, settings, resolve), caller, key, true)
