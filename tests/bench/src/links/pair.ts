/** The two processes of a link. */
import { node } from "@gc/harness/Child"
import { Worker } from "@gc/harness/Worker"
import { randomBytes } from "node:crypto"
import { hooksOf } from "../builds.ts"
import type { RunContext } from "../section.ts"
import type { Subject } from "./subjects.ts"
import type { Answers, Order } from "./orders.ts"

const program = new URL("../roles/link.ts", import.meta.url)

/** The timeout for an answer, in milliseconds. */
const answerTimeout = 60_000

type End = Worker<Order, Answers>

const start = ({ cpuProf, published }: RunContext, subject: Subject, end: string): End => {
  const { old, pair } = subject
  const name = `${old ? "old-" : ""}${pair}-${end}`
  const [command = "", ...args] = node(program, pair)
  const hooks = published ? ["--import", hooksOf(subject)] : []
  const profile = [`--cpu-prof-dir=${cpuProf}`, `--cpu-prof-name=${name}-${Date.now()}.cpuprofile`, "--cpu-prof"]
  const env = { HOME: process.env["HOME"], NODE_COMPILE_CACHE: undefined }
  return new Worker([command, ...hooks, ...(cpuProf === undefined ? [] : profile), ...args], {}, { env, name })
}

const ask = async <const O extends Order>(end: End, order: O) => {
  const answer = await end.ask(order, answerTimeout)
  if (answer === undefined) throw end.problem(`did not answer "${order.order}"`)
  return answer
}

export class LinkPair {
  readonly #listener: End
  readonly #dialer: End

  private constructor(listener: End, dialer: End) {
    this.#listener = listener
    this.#dialer = dialer
  }

  /** Starts a listening process, and one that connects to it. */
  static async start(context: RunContext, subject: Subject): Promise<LinkPair> {
    const secret = randomBytes(32).toString("hex")
    const pair = new LinkPair(start(context, subject, "listener"), start(context, subject, "dialer"))
    try {
      const { address } = await pair.listener({ order: "listen", secret })
      await pair.dialer({ order: "connect", meeting: { address, secret } })
    } catch (error) {
      pair.kill()
      throw error
    }
    return pair
  }

  listener<const O extends Order>(order: O) {
    return ask(this.#listener, order)
  }

  dialer<const O extends Order>(order: O) {
    return ask(this.#dialer, order)
  }

  /** Ends both processes normally, so that Node writes their CPU profiles. */
  async end(): Promise<void> {
    await Promise.all([this.#dialer.leave(3_000), this.#listener.leave(3_000)])
  }

  kill(): void {
    for (const end of [this.#listener, this.#dialer]) end.signal("SIGKILL")
  }
}
