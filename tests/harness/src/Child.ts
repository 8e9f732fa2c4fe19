import { type ChildProcess, spawn, type StdioOptions } from "node:child_process"
import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { Conditions } from "./Conditions.ts"

/** The default timeout for the output of a child, in milliseconds. With 40 processes for each CPU, a start takes long. */
export const patience = 60_000

/** The number of characters kept of stdout and of stderr, the last ones. */
const maxKept = 1 << 24

/** The folder of Node's compile cache, with which the next process loads in a third of the time. The tasks name a shared one. */
const compileCache =
  process.env["NODE_COMPILE_CACHE"] ?? fileURLToPath(new URL("../node_modules/.cache/compile", import.meta.url))

export interface ChildOptions {
  /** The name in error messages. Default: the command. */
  readonly name?: string
  readonly cwd?: string
  /** Variables in addition to `PATH` and `NODE_COMPILE_CACHE`. Undefined ones are not set. */
  readonly env?: Readonly<Record<string, string | undefined>>
  readonly uid?: number
  readonly gid?: number
  /**
   * Whether it gets its own process group: Ctrl-C in the terminal does not reach it, and SIGKILL also ends the processes that it
   * started. Default: false.
   */
  readonly ownGroup?: boolean
}

/** The exit code or signal of a process, and its output. */
export interface Outcome {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly stdout: string
  readonly stderr: string
}

/** The flag that preloads `quickStart.ts`. */
export const quickStart = `--require=${fileURLToPath(new URL("quickStart.ts", import.meta.url))}`

/** The command that runs a program in Node. It gets `quickStart` if this process has it. */
export const node = (program: URL | string, ...args: ReadonlyArray<string>): ReadonlyArray<string> => [
  process.execPath,
  "--no-warnings",
  ...process.execArgv.filter((flag) => flag === quickStart),
  program instanceof URL ? fileURLToPath(program) : program,
  ...args
]

/** Whether the process has ended. On Linux, one that is still a zombie has. */
export const isGone = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return process.platform === "linux" && /^\d+ \(.*\) Z/.test(readFileSync(`/proc/${pid}/stat`, "utf8"))
  } catch {
    return true
  }
}

const running = new Set<Child>()

process.on("exit", () => {
  for (const child of running) child.signal("SIGKILL")
})

/** A child process with its output. It is killed when the process that started it exits. */
export class Child {
  /** The name in error messages. */
  name: string
  readonly ended: Promise<Outcome>
  /** `undefined` while the process runs. */
  outcome: Outcome | undefined
  stdout = ""
  stderr = ""
  protected readonly process: ChildProcess
  protected readonly conditions = new Conditions()
  readonly #ownGroup: boolean

  constructor(
    [program = "", ...args]: ReadonlyArray<string>,
    { env, name, ownGroup = false, ...options }: ChildOptions = {},
    stdio: StdioOptions = "pipe"
  ) {
    this.name = name ?? [program, ...args].join(" ")
    this.#ownGroup = ownGroup
    this.process = spawn(program, args, {
      ...options,
      env: { PATH: process.env["PATH"], NODE_COMPILE_CACHE: compileCache, ...env },
      detached: ownGroup,
      stdio
    })
    running.add(this)
    this.process.stdin?.on("error", () => {})
    for (const stream of ["stdout", "stderr"] as const) {
      this.process[stream]?.setEncoding("utf8").on("data", (text: string) => {
        this[stream] = (this[stream] + text).slice(-maxKept)
        this.conditions.recheck()
      })
    }
    this.ended = new Promise((resolve) => {
      this.process.on("error", (error) => (this.stderr += `${error.message}\n`))
      this.process.on("close", (code, signal) => {
        running.delete(this)
        this.outcome = { code, signal, stdout: this.stdout, stderr: this.stderr }
        this.conditions.recheck()
        resolve(this.outcome)
      })
    })
  }

  /** 0 if the process could not be started. */
  get pid(): number {
    return this.process.pid ?? 0
  }

  /** The complete lines of stdout. */
  get lines(): ReadonlyArray<string> {
    return this.stdout.split("\n").slice(0, -1)
  }

  /** An error about this process, with the end of its output. */
  problem(what: string): Error {
    const { code, signal } = this.outcome ?? {}
    const end = this.outcome === undefined ? "" : ` (${signal ?? `exit code ${code}`})`
    const written = [this.stdout, this.stderr].map((text) => text.slice(-2_000).trim()).filter((text) => text !== "")
    return new Error([`${this.name} ${what}${end}`, ...written].join("\n"))
  }

  /** Waits until `find` returns a value, and returns it. Fails after `within` milliseconds, or when the process ends. */
  async until<A>(what: string, find: () => A | false | undefined, within = patience): Promise<A> {
    const found = await this.conditions.within(within, () => {
      const found = find()
      if (found !== undefined && found !== false) return { found }
      if (this.outcome !== undefined) throw this.problem(`ended before ${what}`)
      return undefined
    })
    if (found === undefined) throw this.problem(`timed out after ${within / 1_000} s, before ${what}`)
    return found.found
  }

  /** Waits until stdout contains `text`. */
  said(text: string): Promise<true> {
    return this.until(`it wrote ${JSON.stringify(text)}`, () => this.stdout.includes(text))
  }

  /** Waits until stdout matches `pattern`. */
  matched(pattern: RegExp): Promise<RegExpExecArray> {
    return this.until(`it wrote ${pattern}`, () => pattern.exec(this.stdout) ?? undefined)
  }

  /** Writes a line to stdin. */
  type(line: string): void {
    this.process.stdin?.write(`${line}\n`)
  }

  /** Ends stdin after a last text. */
  closeInput(last = ""): void {
    this.process.stdin?.end(last)
  }

  /** Stops reading stdout, as `head` does. */
  closeOutput(): void {
    this.process.stdout?.destroy()
  }

  signal(signal: NodeJS.Signals): void {
    // Windows cannot signal a group. There, the processes that Node has started end with it.
    const hasGroup = this.#ownGroup && process.platform !== "win32"
    if (signal !== "SIGKILL" || !hasGroup || this.process.pid === undefined) {
      this.process.kill(signal)
      return
    }
    try {
      process.kill(-this.process.pid, signal)
    } catch {
      // The whole group has ended.
    }
  }

  kill(): Promise<Outcome> {
    this.signal("SIGKILL")
    return this.ended
  }

  /** Waits until the process ends. Kills it after `within` milliseconds, and fails. */
  async endWithin(within: number): Promise<Outcome> {
    const outcome = await this.conditions.within(within, () => this.outcome)
    if (outcome !== undefined) return outcome
    await this.kill()
    throw this.problem(`did not end within ${within / 1_000} s`)
  }

  /** Sends a signal that ends the process, and kills it if it still runs after `within` milliseconds. */
  async stop(signal: NodeJS.Signals = "SIGTERM", within = 5_000): Promise<Outcome> {
    this.signal(signal)
    return (await this.conditions.within(within, () => this.outcome)) ?? this.kill()
  }
}
