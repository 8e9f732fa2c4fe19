/**
 * Closes an HTTP server of the app before its node leaves, without losing the work that it has accepted.
 *
 * 1. **Stop taking work.** When the node begins to drain, the server carries on for `drainDelay`, and then stops listening.
 * 2. **Finish the work.** Requests finish by themselves. WebSockets stay open for the commands of registries, and for the background
 *    work that is running now. Later work doesn't count here, because a busy WebSocket would never run out of it. The commands
 *    come last (see `commands.ts` in core), after the requests have had half of the time to send theirs.
 * 3. **Close the connections** (see `serverConnections.ts`).
 * 4. **Finish what that has started,** and the rest of the background work.
 *
 * The last three steps share `closeTimeout`. The connections that remain after it are cut off, with a warning if they had a request.
 * Background work goes on while the node leaves.
 */
import type { Service } from "@gc/core/Cluster"
import type { BackgroundWork } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import type { Server } from "node:http"
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises"
import { GcError } from "../../GcError.ts"
import { maxDelay } from "../clock.ts"
import type { Runner } from "../runner.ts"
import { ServerConnections } from "./serverConnections.ts"
import { type Io, SocketIoServer } from "./socketIoServer.ts"

/** The time between two checks of a closing server, in milliseconds. */
const checkInterval = 10

/** The milliseconds that commands, and socket.io's `disconnect` handlers, get if earlier work has used up `closeTimeout`. */
const leastForHandlers = 1_000

/** How long the clients get to answer the closing of their WebSockets, before anything goes on without them. */
const disconnectTime = 1_000

export interface Settings {
  /** In milliseconds, like `closeTimeout`. */
  readonly drainDelay: number
  readonly closeTimeout: number
  readonly draining: AbortSignal
  readonly background: BackgroundWork
  /** The work that gc's features may be doing over the app's connections. */
  readonly commands: ReturnType<Service["unstableInternals"]>["shutdown"]["commands"]
  /** Tells the node that work has not finished in time. */
  readonly onCutOff: () => void
  readonly runner: Runner
}

export interface Servers {
  /** It may also be a server of HTTP/2, which lacks the methods for closing connections. */
  readonly http: Server
  readonly io: Io | undefined
}

/** Returns the servers in what the app has passed, or throws. */
export const serversOf = (given: unknown): Servers => {
  const io = "httpServer" in Object(given) ? (given as Io) : undefined
  const http = Object(io === undefined ? given : io.httpServer) as Server
  if ("closeAllConnections" in http || "updateSettings" in (http as object)) return { http, io }
  const text =
    "the first argument of closeOnShutdown is not a server of node:http, node:https, node:http2 or socket.io; with Express, pass " +
    "what app.listen() returns, with Fastify app.server, and with ws the HTTP server that you gave it"
  throw new GcError("OptionInvalid", text)
}

export class ClosingServer {
  readonly #http: Server
  readonly #io: SocketIoServer | undefined
  readonly #connections: ServerConnections
  readonly #settings: Settings
  /** When `closeTimeout` ends, by `performance.now`. */
  #deadline = Infinity
  /** Resolves once the server has closed, which begins when `draining` aborts. It never rejects. */
  readonly closed: Promise<void>

  constructor({ http, io }: Servers, settings: Settings) {
    this.#http = http
    this.#io = io && new SocketIoServer(io)
    this.#connections = new ServerConnections(http)
    this.#settings = settings
    this.closed = this.#close().catch(this.#onFailure)
  }

  async #close(): Promise<void> {
    const { background, closeTimeout, drainDelay, draining } = this.#settings
    if (!draining.aborted) await once(draining, "abort")
    this.#connections.stopReuse()
    if (this.#http.listening) await sleep(Math.min(drainDelay, maxDelay))
    this.#deadline = performance.now() + closeTimeout
    // Once the server has stopped listening, such a client can't answer its command, and moves to another server before it is disconnected here.
    const isPolled = this.#io?.hasPollingClients === true
    if (!isPolled) this.#connections.stopListening()

    const hasClients = this.#connections.hasUpgraded || this.#io?.hasClients === true
    if (hasClients) await this.#finishWork(isPolled)
    if (isPolled) {
      this.#connections.stopListening()
      // The requests that have just arrived need the whole time too.
      this.#deadline = performance.now() + closeTimeout
    }

    if (this.#io === undefined) this.#connections.closeUpgraded()
    else void this.#closeIo(this.#io)
    if (hasClients) await this.#awaitDisconnection()

    await this.#until(() => this.#connections.isEmpty && !background.isWorking)
    await this.#cutOff()
    // The app's listeners for a closed WebSocket run a little later than ours, and may still need the cluster.
    await nextTurn()
  }

  /** It only waits for requests because they may send commands, and a server that `isListening` may never run out of them. */
  async #finishWork(isListening: boolean): Promise<void> {
    const { background, closeTimeout, commands } = this.#settings
    const awaitsRequests = commands.arePossible && !isListening
    await Promise.all([
      this.#until(() => !awaitsRequests || !this.#connections.hasRequests, this.#deadline - closeTimeout / 2),
      this.#wait(background.awaitCurrent, this.#deadline)
    ])
    if (await this.#wait(commands.finish, this.#lastDeadline)) return
    this.#warn(
      "closing the WebSockets although commands of a registry did not finish within closeTimeout; raise that option of closeOnShutdown()"
    )
  }

  /** Lets the app release the holds of its WebSockets, and then lets the commands for the remaining ones go on. */
  async #awaitDisconnection(): Promise<void> {
    const { closeTimeout, commands } = this.#settings
    // This also waits after the deadline, because the commands would otherwise start on WebSockets that are closing.
    await this.#until(() => !this.#connections.hasUpgraded, performance.now() + Math.min(disconnectTime, closeTimeout))
    // Any other WebSocket gets all of `closeTimeout`, because its client may still be sending or receiving.
    this.#io?.dropDisconnected()
    await nextTurn()
    commands.resume()
  }

  /** Counts the `disconnect` handlers as background work, but only until the deadline, because some wait for their user to return. */
  async #closeIo(io: SocketIoServer): Promise<void> {
    const { background, onCutOff } = this.#settings
    const end = background.begin("socket.io's disconnect handlers")
    const timeLeft = this.#lastDeadline - performance.now()
    const giveUp = (): void => {
      onCutOff()
      this.#warn(
        "stopped waiting for socket.io's disconnect handlers that did not finish within closeTimeout; raise that option of closeOnShutdown()"
      )
      end()
    }
    const timer = setTimeout(giveUp, Math.min(timeLeft, maxDelay)).unref()
    await io.close(() => this.#connections.closeUpgraded()).catch(this.#onFailure)
    clearTimeout(timer)
    end()
  }

  /** The deadline for work that begins now, and must get a chance. */
  get #lastDeadline(): number {
    return Math.max(this.#deadline, performance.now() + Math.min(this.#settings.closeTimeout, leastForHandlers))
  }

  /** Waits for an effect, or interrupts it at a deadline. Returns whether it has ended. */
  async #wait(effect: Effect.Effect<void>, deadline: number): Promise<boolean> {
    const fiber = this.#settings.runner.fork(effect)
    const hasEnded = (): boolean => fiber.pollUnsafe() !== undefined
    await this.#until(hasEnded, deadline)
    if (hasEnded()) return true
    fiber.interruptUnsafe()
    return false
  }

  /** Waits for a condition, or until a deadline. */
  async #until(isOver: () => boolean, deadline: number = this.#deadline): Promise<void> {
    while (!isOver() && performance.now() < deadline) {
      this.#connections.endQuiet()
      await sleep(checkInterval)
    }
  }

  async #cutOff(): Promise<void> {
    const { isEmpty } = this.#connections
    const lost = this.#connections.cutOff()
    if (lost > 0) {
      this.#settings.onCutOff()
      this.#warn(
        `cut off ${lost} HTTP ${lost === 1 ? "request" : "requests"} that did not finish within closeTimeout; raise that option of ` +
          "closeOnShutdown(), end endless responses when cluster.draining aborts, and pass a socket.io server instead of its HTTP server"
      )
    }
    if (!isEmpty) await sleep(checkInterval)
  }

  readonly #onFailure = (error: unknown): void => this.#warn(`the HTTP server failed to close: ${String(error)}`)

  #warn(text: string): void {
    this.#settings.runner.fork(Effect.logWarning(text))
  }
}
