import * as NodeHttpServerRequest from "@effect/platform-node/NodeHttpServerRequest"
import { Cluster } from "@gc/core"
import * as LivePage from "@gc/ui"
import { Config, Effect, Redacted } from "effect"
import { HttpRouter, HttpServerResponse } from "effect/http"

export const PageLive = HttpRouter.use(
  Effect.fnUntraced(function* (router) {
    const token = Redacted.value(yield* Config.Redacted("PAGE_TOKEN"))
    const page = yield* LivePage.fromCluster(yield* Cluster.Cluster, { token })
    yield* router.add("GET", "/cluster/*", (request) =>
      Effect.callback<HttpServerResponse.HttpServerResponse>((resume) => {
        const response = NodeHttpServerRequest.toServerResponse(request)
        response.once("close", () => resume(Effect.succeed(HttpServerResponse.empty())))
        page.handler(NodeHttpServerRequest.toIncomingMessage(request), response)
      })
    )
  })
)
