import type { Cluster } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import Fastify from "fastify"
import { describe, expect, it, onTestFinished } from "vitest"
import { addCatalogue } from "../src/catalogue/app.ts"
import { openDatabase } from "../src/catalogue/database.ts"

const start = async () => {
  const net = await testCluster(["a", "b", "c"], { now: new Date("2027-01-01T12:00Z") })
  onTestFinished(() => net.close())
  const database = openDatabase(":memory:")
  database.setPrice("tea", 250)
  const startOn = async (cluster: Cluster) => {
    const app = Fastify()
    await net.run(addCatalogue(app, cluster, database))
    await app.ready()
    return app
  }
  const apps = { a: await startOn(net.nodes.a), b: await startOn(net.nodes.b), c: await startOn(net.nodes.c) }
  await net.advance("5 seconds")
  const priceFrom = async (host: keyof typeof apps) =>
    (await apps[host].inject("/prices/tea")).json<{ cents: number; servedBy: string }>()
  const { servedBy } = await priceFrom("a")
  const owner = servedBy.replace("node@", "") as keyof typeof apps
  const other: keyof typeof apps = owner === "a" ? "b" : "a"
  const change = (cents: number) =>
    apps[other].inject({ method: "PUT", url: "/prices", body: { product: "tea", cents } })
  return { net, database, apps, priceFrom, owner, other, change }
}

describe("the catalogue", () => {
  it("answers requests for a product from the process that owns it, with a price that another one has changed", async () => {
    const { change, net, owner, priceFrom } = await start()
    await change(300)
    await net.advance("1 second")
    for (const host of ["a", "b", "c"] as const) {
      expect(await priceFrom(host)).toMatchObject({ cents: 300, servedBy: `node@${owner}` })
    }
  })

  it("forgets a price that was changed during a partition", async () => {
    const { change, net, owner, priceFrom } = await start()
    net.partition([owner])
    await net.advance("20 seconds")
    expect((await priceFrom(owner)).cents).toBe(250)
    await change(300)
    net.heal()
    await net.advance("1 minute")
    expect((await priceFrom(owner)).cents).toBe(300)
  })

  it("answers and writes its nightly report after a process has crashed", async () => {
    const { database, net, other, owner, priceFrom } = await start()
    net.kill(owner)
    await net.advance("10 seconds")
    expect((await priceFrom(other)).cents).toBe(250)
    net.now = new Date("2027-01-02T02:59:55Z")
    await net.advance("20 seconds")
    expect(database.lastReport()).toBe(Date.parse("2027-01-02T03:00Z"))
  })

  it("answers with the status of a handler's error, and rejects an invalid price", async () => {
    const { apps, change } = await start()
    const responses = [await apps.a.inject("/prices/unicorn"), await change(-1)]
    expect(responses.map(({ statusCode }) => statusCode)).toEqual([404, 400])
  })

  it("streams all prices, and reports its metrics and readiness", async () => {
    const { apps, net } = await start()
    expect((await apps.a.inject("/prices.csv")).body).toBe('"tea",250\n')
    expect((await apps.a.inject("/metrics")).body).toContain('gc_members{cluster="test",node="node@a"} 3')
    expect((await apps.a.inject("/ready")).statusCode).toBe(200)
    await net.nodes.a.leave()
    expect((await apps.a.inject("/ready")).statusCode).toBe(503)
    expect((await apps.a.inject("/prices/tea")).statusCode).toBe(503)
  })
})
