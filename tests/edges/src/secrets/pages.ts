/** The options of the live page. They are in force if it refuses tokens that anyone can guess, and other host names. */
import { livePage } from "@gc/node/page"
import * as LivePage from "@gc/ui"
import { once } from "node:events"
import { createServer, get } from "node:http"
import { joinIn, local, makeNode, own } from "./nodes.ts"
import { cookie, password, type Scene } from "./scene.ts"
import type { SetUp, Untyped } from "./setUp.ts"

const guesses = ["", "null", "undefined", "[object Promise]", "[object Object]", "<redacted>"]

const page = (make: (scene: Scene, options: Untyped) => Promise<LivePage.LivePage>): SetUp => ({
  options: () => ({ page: { token: password, hosts: ["ops.test"] } }),
  paths: ["page", "page.token", "page.hosts", "page.hosts.0"],
  start: async (scene, options) => {
    const { handler, token } = await make(scene, options.page)
    const address = await scene.listen(createServer(handler))
    const opens = async (host: string, sent: string): Promise<boolean> => {
      const headers = { host, authorization: `Bearer ${sent}` }
      const [response] = await once(get(`http://${address}/activity`, { headers, agent: false }), "response")
      return response.resume().statusCode === 200
    }
    return async () => {
      const byStrangers = [opens("other.test", token), ...guesses.map((guess) => opens("localhost", guess))]
      if ((await Promise.all(byStrangers)).includes(true)) return false
      return (await opens("localhost", token)) || "refuses everyone"
    }
  }
})

const configuration = { ...own, cookie, transport: { tcp: local }, discovery: { static: { nodes: [] } } }

export const pageSetUps: Readonly<Record<string, SetUp>> = {
  "livePage()": page(async (scene, options) => livePage(await joinIn(scene, { configuration }), options)),
  "LivePage.fromCluster": page(async (scene, options) =>
    scene.run(LivePage.fromCluster(await scene.run(makeNode("tcp", { ...own, cookie }, local)), options))
  )
}
