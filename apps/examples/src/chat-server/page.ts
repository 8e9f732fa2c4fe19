import * as NodeHttpServerRequest from "@effect/platform-node/NodeHttpServerRequest"
import { Cluster } from "@gc/core"
import * as LivePage from "@gc/ui"
import { Effect } from "effect"
import { HttpRouter, HttpServerResponse } from "effect/http"

export const PageLive = HttpRouter.use(
  Effect.fnUntraced(function* (router) {
    const page = yield* LivePage.fromCluster(yield* Cluster.Cluster)
    yield* Effect.log(`the live page is at /cluster/#${page.token}`)
    yield* router.add("GET", "/cluster/*", (request) =>
      Effect.callback<HttpServerResponse.HttpServerResponse>((resume) => {
        const response = NodeHttpServerRequest.toServerResponse(request)
        response.once("close", () => resume(Effect.succeed(HttpServerResponse.empty())))
        page.handler(NodeHttpServerRequest.toIncomingMessage(request), response)
      })
    )
  })
)
