import { CallError, type Cluster, type RemoteError } from "@gc/node"
import type { FastifyInstance } from "fastify"
import { Readable } from "node:stream"
import * as z from "zod"
import type { Database } from "./database.ts"
import { GetPrice, ListPrices, Price } from "./procedures.ts"

/** Adds the routes, handlers and the schedule. The cluster is an argument, so that a test can start the app on each of its nodes. */
export const addCatalogue = async (app: FastifyInstance, cluster: Cluster, database: Database): Promise<void> => {
  // Each process caches the prices that it is asked for, until any process changes them.
  const prices = await cluster.cache("prices", { lookup: (product) => database.priceOf(product), maxAge: "1 hour" })

  cluster.serve(GetPrice, async ({ product }) => {
    const cents = await prices.get(product)
    if (cents === undefined) throw Object.assign(new Error(`there is no ${product}`), { statusCode: 404 })
    return { product, cents, servedBy: cluster.self.name }
  })

  cluster.serve(ListPrices, async function* () {
    yield* database.prices()
  })

  cluster.on("handlerError", (error, { name, from }) => app.log.warn({ err: error, call: name, from }, "a call failed"))

  cluster.schedule("report", { cron: "0 3 * * *", timeZone: "UTC", lastRun: database.lastReport }, database.writeReport)

  // The key sends all requests for a product to one process, so each price is only cached once.
  app.get<{ Params: { product: string } }>("/prices/:product", ({ params: { product } }) =>
    cluster.call(GetPrice, { product }, { key: product, repeatable: true })
  )

  app.put("/prices", async (request, reply) => {
    const { data, error } = Price.safeParse(request.body)
    if (error !== undefined) return reply.code(400).send({ message: z.prettifyError(error) })
    await prices.change(data.product, () => database.setPrice(data.product, data.cents))
    return reply.code(204).send()
  })

  app.get("/prices.csv", (_request, reply) => {
    const lines = Readable.from(cluster.stream(ListPrices, undefined)).map(
      ({ product, cents }: z.infer<typeof Price>) => `"${product.replaceAll('"', '""')}",${cents}\n`
    )
    return reply.type("text/csv").send(lines)
  })

  const prometheus = "text/plain; version=0.0.4"
  app.get("/metrics", (_request, reply) => reply.type(prometheus).send(cluster.metrics()))
  app.get("/ready", (_request, reply) => reply.code(cluster.isReady ? 200 : 503).send())

  app.setErrorHandler((error: Partial<RemoteError>, _request, reply) => {
    if (error instanceof CallError) reply.code(503)
    else if (typeof error.remote?.["statusCode"] === "number") reply.code(error.remote["statusCode"])
    return reply.send(error)
  })
}
