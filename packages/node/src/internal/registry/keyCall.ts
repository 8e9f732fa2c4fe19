import { type Engine, type Problem, problemText, type Ticket } from "@gc/registry/unstable/Engine"
import { CallError, type CallErrorCode, type GcError } from "../../GcError.ts"
import type { Settings } from "../calls/callSettings.ts"
import { type Caller, PendingCall } from "../calls/pendingCall.ts"

/** What all calls to the keys of one registry share. */
export interface KeyCaller extends Caller {
  readonly engine: Engine
  readonly registry: string
  /** The name that the nodes of the registry serve. */
  readonly served: string
}

/** A call that goes through the line of its key instead of straight to a member. */
export class KeyCall extends PendingCall {
  declare protected readonly caller: KeyCaller
  readonly #key: string
  #ticket: Ticket | undefined
  /** The state in which the call was cancelled. */
  #cancelled: Problem | undefined

  constructor(
    caller: KeyCaller,
    key: string,
    body: string | GcError,
    settings: Settings,
    resolve: (result: unknown) => void
  ) {
    super(caller, caller.served, body, settings, resolve)
    this.#key = key
  }

  get wantsResult(): boolean {
    return this.schema === undefined
  }

  onProblem(problem: Problem): void {
    this.release()
    this.fail(this.#errorOf(problem), problem.node)
  }

  protected override send(): void {
    const detail = this.tooLarge
    if (detail === undefined) this.#ticket = this.caller.engine.lines.start(this.#key, this)
    else this.onProblem({ code: "notSent", node: "", mayHaveRun: false, detail, isPermanent: true })
  }

  protected override cancel(isOverdue: boolean): void {
    super.cancel(isOverdue)
    this.#cancelled = this.#ticket && this.caller.engine.lines.cancel(this.#ticket)
  }

  protected override errorOf(code: CallErrorCode, node: string, mayHaveRun: boolean, detail?: string): CallError {
    return this.#errorOf(this.#cancelled ?? { code, node, mayHaveRun, detail })
  }

  #errorOf(problem: Problem): CallError {
    const { code, isPermanent, mayHaveRun, node } = problem
    return new CallError(code, problemText(this.caller.registry, this.#key, problem), node, mayHaveRun, isPermanent)
  }
}
