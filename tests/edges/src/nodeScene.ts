/** Two nodes of `@gc/node` in virtual time. */
import type { Cluster, LogEntry, OpenTelemetry } from "@gc/node"
import { type TestCluster, testCluster } from "@gc/node/testing"
import { ignore } from "./awkward.ts"
import { expectThat, maxMessageSize, Stage, start } from "./checks.ts"

/** The functions of the app that a node gets when it starts. A place replaces them. */
interface Hooks {
  log: (entry: LogEntry) => unknown
  admit: () => unknown
  startSpan: () => unknown
  endSpan: () => unknown
  extract: () => unknown
}

const plainHooks = (): Hooks => ({
  log: ignore,
  admit: () => true,
  startSpan: ignore,
  endSpan: ignore,
  extract: ignore
})

/** Stands for the SDK, which calls the app's samplers, span processors and propagators, and reads the errors that it records. */
const openTelemetryOf = (hooks: Hooks): OpenTelemetry => {
  const span = {
    recordException: ({ code, message, name, stack }: Record<string, unknown>) => [
      code?.toString(),
      message,
      name,
      stack
    ],
    setAttribute: ignore,
    setStatus: ignore,
    end: () => void hooks.endSpan()
  }
  const instrument = () => ({ addCallback: ignore, removeCallback: ignore })
  return {
    context: {
      active: () => ({}),
      with: (_: object, run: (end: unknown) => void, __: unknown, end: unknown) => run(end)
    },
    propagation: { inject: ignore, extract: () => (hooks.extract(), {}) },
    trace: { getTracer: () => ({ startSpan: () => (hooks.startSpan(), span) }), setSpan: () => ({}) },
    metrics: {
      getMeter: () => ({
        createObservableCounter: instrument,
        createObservableGauge: instrument,
        createHistogram: () => ({ record: ignore })
      })
    }
  } as OpenTelemetry
}

export class NodeScene extends Stage {
  readonly net: TestCluster<"a" | "b">
  readonly hooks: Hooks

  constructor(net: TestCluster<"a" | "b">, hooks: Hooks, longest: { line: number }) {
    super(longest)
    this.net = net
    this.hooks = hooks
    this.b.serve("ping", () => "pong")
  }

  static async start(seed: number, isTraced: boolean): Promise<NodeScene> {
    const hooks = plainHooks()
    const longest = { line: 0 }
    const net = await testCluster(["a", "b"], {
      seed,
      configuration: { maxMessageSize, admit: () => hooks.admit() } as object,
      log: (entry) => {
        longest.line = Math.max(longest.line, entry.message.length)
        return hooks.log(entry)
      },
      openTelemetry: isTraced ? openTelemetryOf(hooks) : undefined
    })
    return new NodeScene(net, hooks, longest)
  }

  get a(): Cluster {
    return this.net.nodes.a
  }

  get b(): Cluster {
    return this.net.nodes.b
  }

  advance(millis: number): Promise<void> {
    return this.net.advance(millis)
  }

  close(): Promise<void> {
    return this.net.close()
  }

  /** Closes a server, which only takes time if a call is still in progress. */
  async expectIdle(server: { close(): Promise<void> }): Promise<void> {
    await this.net.advance(10)
    const closing = start(() => server.close())
    await this.net.advance(2_000)
    expectThat(closing.isSettled, "leak", "the server still has the call in progress")
  }

  async expectWorking(): Promise<void> {
    Object.assign(this.hooks, plainHooks())
    if (this.isOver) return
    const { result } = await this.settle(() => this.a.call("ping"))
    expectThat(result === "pong", "broken", "the nodes can no longer call each other")
  }
}
