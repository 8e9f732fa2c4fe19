/** Runs both routes of the guide's section about groups, taken from the page, against real HTTP clients. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Cluster, Readiness } from "@gc/core"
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
import { compileFunction } from "node:vm"
import { expect, it, onTestFinished } from "vitest"
import { codeOf } from "@gc/harness/markdown"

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
  const online = await cluster.presence("online")
  const route = routeIn("js").replace(/^import .*/, "")
  compileFunction(route, ["app", "cluster", "once", "online"])(app, cluster, once, online)
  const server = createServer(app).listen(tcp)
  onTestFinished(() => void server.close())
  await once(server, "listening")
  return { cluster, server }
}

const startEffect = async (seeds: ReadonlyArray<string>) => {
  const folder = mkdtempSync(fileURLToPath(new URL("../.team-", import.meta.url)))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(`${folder}/team.ts`, routeIn("ts"))
  const { Online, TeamRoute } = (await import(`${folder}/team.ts`)) as {
    Online: { layer: Layer.Layer<never, never, Cluster.Cluster> }
    TeamRoute: Layer.Layer<never, never, HttpRouter.HttpRouter | Readiness.Readiness>
  }
  const server = createServer()
  const runtime = HttpRouter.serve(TeamRoute, { disableLogger: true, disableListenLog: true }).pipe(
    Layer.provide([NodeHttpServer.layer(() => server, tcp), Online.layer]),
    (layer) => Readiness.around(layer, { drainDelay: 0 }),
    Layer.provide(Cluster.layer({ cluster: "shop", cookie: Redacted.make(cookie) })),
    Layer.provide([Static.layer(seeds), Tcp.layer(tcp)]),
    ManagedRuntime.make
  )
  onTestFinished(() => runtime.dispose())
  await runtime.context()
  return { server, stop: () => runtime.dispose() }
}

/** Opens a stream. `users` returns the last list that it has received, or `undefined` before the first. */
const visit = (server: Server, path: string) => {
  let last: Array<string> | undefined
  let hasEnded = false
  const { port } = server.address() as AddressInfo
  const request = get({ host: tcp.host, port, path: `/team/${path}`, agent: false }, (input) =>
    createInterface({ input: input.on("end", () => (hasEnded = true)) })
      .on("line", (line) => (last = JSON.parse(line) as Array<string>))
      .on("error", () => {})
  )
  const leave = () => void request.on("error", () => {}).destroy()
  onTestFinished(leave)
  return { users: () => last?.toSorted().join(), hasEnded: () => hasEnded, leave }
}

it("the routes in the guide to presence stream the users of a tenant, whichever API their servers use", async () => {
  const { cluster, server: plain } = await startPlain()
  const { stop, server: effect } = await startEffect(cluster.self.addresses)
  const [ada, bob] = [visit(plain, "shop/ada"), visit(effect, "shop/bob")]
  const [eve, otherAda] = [visit(plain, "bank/eve"), visit(effect, "bank/ada")]
  await expect
    .poll(() => [ada, bob, eve, otherAda].map(({ users }) => users()), patient)
    .toEqual(["ada,bob", "ada,bob", "ada,eve", "ada,eve"])
  ada.leave()
  otherAda.leave()
  await expect.poll(() => [bob.users(), eve.users()], patient).toEqual(["bob", "eve"])

  await Promise.all([cluster.leave(), stop()])
  await expect.poll(() => [bob.hasEnded(), eve.hasEnded()], patient).toEqual([true, true])
})

it("those routes send a watcher of an empty group a first list, and list a user on two servers once", async () => {
  const { cluster, server: plain } = await startPlain()
  const { server: effect } = await startEffect(cluster.self.addresses)
  const watchers = [visit(plain, "shop"), visit(effect, "shop")]
  const expectLists = (list: string) =>
    expect.poll(() => watchers.map(({ users }) => users()), patient).toEqual([list, list])
  await expectLists("")

  const tabs = [visit(plain, "shop/ada"), visit(effect, "shop/ada")]
  await expect.poll(() => tabs.every(({ users }) => users() !== undefined), patient).toBe(true)
  // A node's changes arrive in order, so a list with these two users also has both of Ada's entries.
  tabs.push(visit(plain, "shop/bob"), visit(effect, "shop/eve"))
  await expectLists("ada,bob,eve")

  for (const { leave } of tabs) leave()
  await expectLists("")
})
