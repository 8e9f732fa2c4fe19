/** Runs both routes of the guide's section about groups, taken from the page, against real HTTP clients. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Layer, ManagedRuntime, Redacted } from "effect"
import { HttpRouter } from "effect/http"
import express from "express"
import { once } from "node:events"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { createServer, get, type Server } from "node:http"
import type { AddressInfo } from "node:net"
import { createInterface } from "node:readline"
import { fileURLToPath } from "node:url"
import { runInNewContext } from "node:vm"
import { expect, it, onTestFinished } from "vitest"
import { codeOf } from "./support/snippets.ts"

const cookie = `hex:${"5a".repeat(32)}`
const tcp = { host: "127.0.0.1", port: 0 }
const patient = { timeout: 20_000, interval: 5 }

const routeIn = (language: "ts" | "js") =>
  codeOf("docs/guides/presence.md", language).find((code) => code.includes("/team/")) as string

const startPlain = async () => {
  const cluster = await join(
    { cluster: "shop", cookie, transport: { tcp }, discovery: { static: { nodes: [] } } },
    { environment: false, signals: false, log: () => {} }
  )
  onTestFinished(() => cluster.leave())
  const app = express()
  runInNewContext(routeIn("js"), { app, online: await cluster.presence("online") })
  const server = createServer(app).listen(tcp)
  onTestFinished(() => void server.close())
  await once(server, "listening")
  return { server, addresses: cluster.self.addresses }
}

const startEffect = async (seeds: ReadonlyArray<string>) => {
  const folder = mkdtempSync(fileURLToPath(new URL("../.team-", import.meta.url)))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(`${folder}/team.ts`, routeIn("ts"))
  const { Online, TeamRoute } = (await import(`${folder}/team.ts`)) as {
    Online: { layer: Layer.Layer<never, never, Cluster.Cluster> }
    TeamRoute: Layer.Layer<never, never, HttpRouter.HttpRouter>
  }
  const server = createServer()
  const runtime = HttpRouter.serve(TeamRoute, { disableLogger: true, disableListenLog: true }).pipe(
    Layer.provide([NodeHttpServer.layer(() => server, tcp), Online.layer]),
    Layer.provide(Cluster.layer({ cluster: "shop", cookie: Redacted.make(cookie) })),
    Layer.provide([Static.layer(seeds), Tcp.layer(tcp)]),
    ManagedRuntime.make
  )
  onTestFinished(() => runtime.dispose())
  await runtime.context()
  return server
}

/** Opens a stream. `users` returns the last list that it has received. */
const visit = (server: Server, path: string) => {
  let last = "[]"
  const { port } = server.address() as AddressInfo
  const request = get({ host: tcp.host, port, path: `/team/${path}`, agent: false }, (input) =>
    createInterface({ input })
      .on("line", (line) => (last = line))
      .on("error", () => {})
  )
  const leave = () => void request.on("error", () => {}).destroy()
  onTestFinished(leave)
  return { users: () => (JSON.parse(last) as Array<string>).toSorted().join(), leave }
}

it("the routes in the guide to presence stream the users of a tenant, whichever API their servers use", async () => {
  const { addresses, server: plain } = await startPlain()
  const effect = await startEffect(addresses)
  const [ada, bob] = [visit(plain, "shop/ada"), visit(effect, "shop/bob")]
  const [eve, otherAda] = [visit(plain, "bank/eve"), visit(effect, "bank/ada")]
  await expect
    .poll(() => [ada, bob, eve, otherAda].map(({ users }) => users()), patient)
    .toEqual(["ada,bob", "ada,bob", "ada,eve", "ada,eve"])
  ada.leave()
  otherAda.leave()
  await expect.poll(() => [bob.users(), eve.users()], patient).toEqual(["bob", "eve"])
})
