import { Child, type ChildOptions, node, type Outcome } from "@gc/harness/Child"
import * as Effect from "effect/Effect"

const main = new URL("../../src/main.ts", import.meta.url)

/** A process of the program, with its log and its endpoints. */
export class Pod extends Child {
  readonly node: string
  readonly #healthPort: string | undefined

  constructor(command: ReadonlyArray<string>, environment: Readonly<Record<string, string>>, options: ChildOptions) {
    super(command, { ...options, env: { PATH: undefined, ...environment } })
    this.node = environment["GC_NODE_NAME"] ?? ""
    this.#healthPort = environment["GC_HEALTH_PORT"]
  }

  get log(): ReadonlyArray<{ readonly level: string; readonly message: string }> {
    return this.lines.map((line) => {
      const { level, message } = JSON.parse(line)
      return { level, message: [message].flat().map(String)[0] ?? "" }
    })
  }

  /** Waits until the log contains a message `times` times. */
  logged(message: string, times = 1): Effect.Effect<true> {
    const holds = () => this.log.filter((line) => line.message === message).length >= times
    return Effect.promise(() => this.until(`it logged "${message}"`, holds))
  }

  page(path: string): Effect.Effect<{ readonly status: number; readonly body: unknown }> {
    return Effect.promise(async () => {
      const response = await fetch(`http://127.0.0.1:${this.#healthPort}${path}`)
      return { status: response.status, body: await response.json() }
    })
  }

  get end(): Effect.Effect<Outcome> {
    return Effect.promise(() => this.ended)
  }
}

/** Starts the program or another command, and kills it when the scope closes. */
export const startPod = (
  environment: Readonly<Record<string, string>>,
  command: ReadonlyArray<string> = node(main),
  options: ChildOptions = {}
) =>
  Effect.acquireRelease(
    Effect.sync(() => new Pod(command, environment, options)),
    (pod) => Effect.promise(() => pod.kill())
  )
