import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as PgClient from "@effect/sql-pg/PgClient"
import { Cluster, Program, Readiness } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Cause, Config, Effect, Layer, Schedule, Stream } from "effect"
import { HttpRouter, HttpServerResponse } from "effect/http"
import { Socket } from "effect/socket"
import { createServer } from "node:http"
import { Rooms, RoomsLive } from "./room.ts"

const attend = Effect.fn(
  function* (socket: Socket.Socket, room: string, after: number) {
    const rooms = yield* Rooms
    const read = yield* Socket.readerString(socket)
    const { write } = yield* socket.writer
    const send = (message: object) => write(JSON.stringify(message))

    const follow = Effect.suspend(() =>
      Stream.runForEach(
        rooms.stream(room, { after }, { timeout: Infinity }),
        (event) => Effect.map(send(event), () => (after = event.number))
      )
    )
    yield* follow.pipe(
      Effect.catchCause((cause) =>
        Effect.logInfo(`resuming: ${String(Cause.squash(cause))}`)
      ),
      Effect.repeat(Schedule.spaced("250 millis")),
      Effect.forkScoped
    )

    const play = (move: string) =>
      /^[\w -]{1,100}$/.test(move)
        ? rooms.call(room, { move }).pipe(
            Effect.map((number) => ({ played: move, as: number })),
            Effect.catchCause((cause) =>
              Effect.as(Effect.logError(cause), { failed: move })
            )
          )
        : Effect.succeed({ failed: move })
    while (true) {
      for (const move of yield* read) yield* send(yield* play(move))
    }
  },
  Effect.scoped,
  // This only says that the player has gone.
  Effect.catchTag("SocketError", () => Effect.void)
)

const enter = HttpRouter.add("GET", "/rooms/*", (request) =>
  Effect.gen(function* () {
    // Check here that the player may enter this room.
    const [, room, after] =
      /^\/rooms\/([\w-]{1,64})\/(\d{1,9})$/.exec(request.url) ?? []
    if (room === undefined) return HttpServerResponse.empty({ status: 404 })
    yield* attend(yield* request.upgrade, room, Number(after))
    return HttpServerResponse.empty()
  })
)

const ready = HttpRouter.add("GET", "/ready", () =>
  Effect.map(Readiness.isReady, (isReady) =>
    HttpServerResponse.empty({ status: isReady ? 200 : 503 })
  )
)

const ServerLive = NodeHttpServer.layer(createServer, {
  host: "127.0.0.1",
  port: Number(process.argv[2] ?? 3000),
  gracefulShutdownTimeout: "5 seconds",
  websocket: { maxPayload: 1_024 }
})
const HttpLive = HttpRouter.serve(Layer.merge(enter, ready)).pipe(
  Layer.provide(ServerLive)
)

const AppLive = Readiness.around(HttpLive).pipe(
  Layer.provide(RoomsLive),
  Layer.provide(PgClient.layerConfig({ url: Config.Redacted("DATABASE_URL") })),
  Layer.provide(Cluster.layer({ cluster: "game" })),
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(AppLive))
