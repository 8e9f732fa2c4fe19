// The app of `node.mjs` with Effect's HTTP server.
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Cluster, Program, Readiness } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Registry from "@gc/registry"
import * as Tcp from "@gc/transport-tcp"
import { Console, Context, Effect, FiberSet, Layer, Queue, Schema, Stream } from "effect"
import { HttpRouter, HttpServerRequest, HttpServerResponse } from "effect/http"
import * as Socket from "effect/socket/Socket"
import { createServer } from "node:http"
import { closeTimeout, download, options, seed, tcp } from "./work.mjs"

class Keys extends Registry.Service()("Keys", { name: "keys", input: Schema.String, output: Schema.String }) {}

class Background extends Context.Service()("Background") {}

// This follows "Finish work that outlives its request" in the guide.
const BackgroundLive = Layer.effect(
  Background,
  Effect.gen(function* () {
    const fibers = yield* FiberSet.make()
    yield* Effect.addFinalizer(() => Effect.timeoutOption(FiberSet.awaitEmpty(fibers), closeTimeout))
    return fibers
  })
)

const Routes = HttpRouter.use(
  Effect.fnUntraced(function* (router) {
    const [keys, background, { draining }] = [yield* Keys, yield* Background, yield* Readiness.Readiness]
    yield* Effect.forkScoped(Effect.andThen(draining, Console.log("draining")))
    const step = (name) => keys.call("test", name)
    const request = HttpServerRequest.HttpServerRequest
    const { text, stream, uint8Array } = HttpServerResponse
    const parts = Stream.concat(Stream.make("first "), Stream.fromEffect(step("stream")))
    const upload = Effect.andThen(
      Console.log("uploading"),
      request.use((each) => each.text)
    )
    const start = FiberSet.run(background, Effect.andThen(step("background"), step("saved")))
    const device = Effect.gen(function* () {
      const socket = yield* request.use(({ upgrade }) => upgrade)
      const [pull, { write }, answers] = [
        yield* Socket.readerString(socket),
        yield* socket.writer,
        yield* Queue.unbounded()
      ]
      yield* Effect.addFinalizer(() => FiberSet.run(background, step("offline")))
      yield* keys.hold("device", (command) => Effect.andThen(Effect.orDie(write(command)), Queue.take(answers)))
      yield* Effect.ignore(Effect.forever(Effect.flatMap(pull, (messages) => Queue.offerAll(answers, messages))))
      return HttpServerResponse.empty()
    })
    yield* router.add(
      "POST",
      "/request",
      Effect.map(step("request"), (body) => text(body))
    )
    yield* router.add(
      "POST",
      "/upload",
      Effect.map(upload, (body) => text(body))
    )
    yield* router.add(
      "POST",
      "/download",
      Effect.sync(() => uint8Array(download()))
    )
    yield* router.add("POST", "/stream", stream(Stream.encodeText(parts)))
    yield* router.add("POST", "/background", Effect.as(start, text("accepted")))
    yield* router.add("GET", "/", Effect.scoped(device))
  })
)

const server = createServer()
const HttpLive = Layer.provide(
  HttpRouter.serve(Routes, { disableLogger: true }),
  NodeHttpServer.layer(() => server, { ...tcp, gracefulShutdownTimeout: closeTimeout })
)

const AppLive = Readiness.around(HttpLive, { drainDelay: 100 }).pipe(
  Layer.provide(BackgroundLive),
  Layer.provide(Keys.layer),
  Layer.provide(Cluster.layer(options)),
  Layer.provide([Static.layer([seed]), Tcp.layer(tcp)])
)

const main = Effect.suspend(() => Console.log(`port ${server.address().port}`))

Program.run(Effect.provide(Effect.andThen(main, Effect.never), AppLive))
