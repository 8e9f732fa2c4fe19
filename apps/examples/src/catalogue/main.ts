/**
 * A catalogue of prices on Fastify. Start it several times on one machine:
 *
 *     GC_CLUSTER=shop GC_TRANSPORT_TCP_PORT=0 GC_DISCOVERY_EPMD={} PORT=3001 node main.ts
 *
 * Traces go to the OpenTelemetry collector in OTEL_EXPORTER_OTLP_ENDPOINT, if you set that variable.
 */
import { join } from "@gc/node"
import { livePage } from "@gc/node/page"
import * as openTelemetry from "@opentelemetry/api"
import { NodeSDK } from "@opentelemetry/sdk-node"
import Fastify from "fastify"
import { addCatalogue } from "./app.ts"
import { openDatabase } from "./database.ts"

const {
  DATABASE = "catalogue.db",
  HOST = "127.0.0.1",
  OTEL_EXPORTER_OTLP_ENDPOINT,
  PAGE_TOKEN,
  PORT = "3000"
} = process.env

const sdk = new NodeSDK({ serviceName: "catalogue" })
if (OTEL_EXPORTER_OTLP_ENDPOINT !== undefined) sdk.start()

const app = Fastify({ logger: true })
const cluster = await join(undefined, {
  openTelemetry,
  log: ({ level, fields, text }) => app.log[level](fields, text)
})
await addCatalogue(app, cluster, openDatabase(DATABASE))

if (PAGE_TOKEN !== undefined) {
  const page = await livePage(cluster, { token: PAGE_TOKEN })
  app.get("/cluster/*", (request, reply) => {
    page.handler(request.raw, reply.hijack().raw)
  })
}

cluster.closeOnShutdown(app.server)
await app.listen({ host: HOST, port: Number(PORT) })

// The SDK stops last, so that it exports the spans of the last requests.
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void cluster.leave().then(() => sdk.shutdown()))
