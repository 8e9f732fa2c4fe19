/**
 * Closes an HTTP server of the app before its node leaves, without losing the work that it has accepted.
 *
 * 1. **Stop taking work.** When the node begins to drain, the server carries on for `drainDelay`, and then stops listening.
 * 2. **Finish the work.** Requests finish by themselves. WebSockets stay open for the commands of registries, and for the background
 *    work that is running now. Later work doesn't count here, because a busy WebSocket would never run out of it. To finish their
 *    commands, the holds of registries have to end. Requests may still call them, and so get the first half of the time.
 * 3. **Close the connections** (see `serverConnections.ts`).
 * 4. **Finish what that has started,** and the rest of the background work.
 *
 * The last three steps share `closeTimeout`. The connections that remain after it are cut off, with a warning if they had a request.
 * Background work goes on while the node leaves.
 */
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

/** The milliseconds that socket.io's `disconnect` handlers get if earlier work has used up `closeTimeout`. */
const leastForHandlers = 1_000

export interface Settings {
  /** In milliseconds, like `closeTimeout`. */
  readonly drainDelay: number
  readonly closeTimeout: number
  readonly draining: AbortSignal
  readonly background: BackgroundWork
  /** Finishes the work that gc's features are doing over the app's connections. */
  readonly beforeDisconnect: Effect.Effect<void>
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
  const io = "engine" in Object(given) && "httpServer" in Object(given) ? (given as Io) : undefined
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
    // Such a client couldn't answer its command once the server has stopped listening.
    if (this.#io?.hasPollingClients === true) {
      this.#connections.admitOnlyPolling()
      await this.#finishCommands()
    }
    this.#connections.stopListening()

    // Without such connections, the holds of registries can stay for the requests in progress, until the node leaves.
    if (this.#connections.hasUpgraded || this.#io?.hasClients === true) await this.#finishWork()

    this.#connections.closeUpgraded()
    if (this.#io !== undefined) void this.#closeIo(this.#io)

    await this.#until(() => this.#connections.isEmpty && !background.isWorking)
    await this.#cutOff()
    // The app's listeners for a closed WebSocket run a little later than ours, and may still need the cluster.
    await nextTurn()
  }

  async #finishWork(): Promise<void> {
    const { background } = this.#settings
    const [hasAnswers] = await Promise.all([this.#finishCommands(), this.#wait(background.awaitCurrent)])
    if (hasAnswers) return
    this.#warn(
      "closing the WebSockets although commands of a registry did not finish within closeTimeout; raise that option of closeOnShutdown()"
    )
  }

  /** Ends the holds of registries, once the requests have had their turn. Returns whether the commands have finished. */
  async #finishCommands(): Promise<boolean> {
    const { beforeDisconnect, closeTimeout } = this.#settings
    await this.#until(() => !this.#connections.hasRequests || performance.now() >= this.#deadline - closeTimeout / 2)
    return this.#wait(beforeDisconnect)
  }

  /** Counts the `disconnect` handlers as background work, but only until the deadline, because some wait for their user to return. */
  async #closeIo(io: SocketIoServer): Promise<void> {
    const { background, closeTimeout, onCutOff } = this.#settings
    const end = background.begin("socket.io's disconnect handlers")
    const timeLeft = Math.max(this.#deadline - performance.now(), Math.min(closeTimeout, leastForHandlers))
    const giveUp = (): void => {
      onCutOff()
      this.#warn(
        "stopped waiting for socket.io's disconnect handlers that did not finish within closeTimeout; raise that option of closeOnShutdown()"
      )
      end()
    }
    const timer = setTimeout(giveUp, Math.min(timeLeft, maxDelay)).unref()
    await io.close().catch(this.#onFailure)
    clearTimeout(timer)
    end()
  }

  /** Waits for an effect, or until the deadline. Returns whether it has ended. */
  async #wait(effect: Effect.Effect<void>): Promise<boolean> {
    const fiber = this.#settings.runner.fork(effect)
    const hasEnded = (): boolean => fiber.pollUnsafe() !== undefined
    // The app gets a turn to close the connections of the holds that have just ended.
    await nextTurn()
    await this.#until(hasEnded)
    return hasEnded()
  }

  /** Waits for a condition, or until the deadline. */
  async #until(isOver: () => boolean): Promise<void> {
    while (!isOver() && performance.now() < this.#deadline) {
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
