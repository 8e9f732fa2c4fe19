import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { sized } from "@gc/harness/size"
import { eventually } from "@gc/harness/until"
import { get } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { io } from "socket.io-client"
import { beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { randomOf } from "./support/random.ts"
import { Server } from "./support/servers.ts"

const tabCount = sized(45, 300)
/** Half of the users have two tabs. */
const userCount = (tabCount * 2) / 3

const openTab = async (port: number, index: number) => {
  const user = `user ${index % userCount}`
  const transports = [index % 7 === 0 ? "polling" : "websocket"]
  const socket = io(`http://127.0.0.1:${port}`, { transports, forceNew: true, reconnection: false, auth: { user } })
  onTestFinished(() => void socket.disconnect())
  const tab = { port, user, socket, said: new Set<string>(), offline: [] as Array<string> }
  socket.on("said", (text: string) => tab.said.add(text)).on("offline", (who: string) => tab.offline.push(who))
  await new Promise<void>((resolve, reject) => socket.on("connect", resolve).on("connect_error", reject))
  return tab
}

type Tab = Awaited<ReturnType<typeof openTab>>

/** Says something over HTTP or over the socket. Resolves to whether the server has accepted it. */
const say = ({ port, socket }: Tab, text: string, isHttp: boolean) =>
  new Promise<boolean>((resolve) => {
    if (!socket.connected) return resolve(false)
    if (!isHttp) return void socket.timeout(20_000).emit("say", text, (error: unknown) => resolve(error === null))
    get({ host: "127.0.0.1", port, path: `/${text}`, agent: false }, (response) =>
      resolve(response.resume().statusCode === 200)
    ).on("error", () => resolve(false))
  })

const sum = (tabs: ReadonlyArray<Tab>, count: (tab: Tab) => number) =>
  tabs.reduce((total, tab) => total + count(tab), 0)

describe("a rolling deploy of three chat servers loses no message, and announces exactly the users who are offline", () => {
  beforeAll(unpackReleased)

  it.each([
    ["with @gc/node", ["node"], ["node"]],
    ["with Effect", ["Effect"], ["Effect"]],
    ["when it rolls back to the last release", ["node"], ["node", releasedFolder]]
  ])("%s", { timeout: 240_000 }, async (name, before, after) => {
    const random = randomOf(1)
    const pick = <A>(from: ReadonlyArray<A>) => from[Math.floor(random() * from.length)] as A
    const running: Array<{ server: Server; address: string; port: number }> = []
    let started = 0
    const start = async (build: ReadonlyArray<string>) => {
      const server = new Server(
        `web-${++started}`,
        running.map(({ address }) => address),
        "chat",
        ...build
      )
      const { address = "", port = 0 } = await server.started()
      running.push({ server, address, port })
    }
    while (running.length < 3) await start(before)
    let tabs = await Promise.all(Array.from({ length: tabCount }, (_, index) => openTab(pick(running).port, index)))
    const counts = { messages: 0, lost: 0, announcements: 0, missing: 0, wrong: 0 }

    for (let round = 0; round < sized(2, 3); round++) {
      await start(after)
      const { port, server } = running.shift() as (typeof running)[number]
      const accepted: Array<string> = []
      const stop = new AbortController()
      const chatting = Array.from({ length: 12 }, async (_, index) => {
        for (let count = 0; !stop.signal.aborted; count++) {
          const text = `${round}-${index}-${count}`
          if (await say(pick(tabs), text, index > 1)) accepted.push(text)
          await sleep(20)
        }
      })
      onTestFinished(() => stop.abort())
      await eventually("the chat is under way", () => accepted.length > 30)
      server.child.signal("SIGTERM")
      await server.child.ended
      stop.abort()
      await Promise.all(chatting)

      // Each count is of deliveries to the tabs that have stayed connected.
      const staying = tabs.filter((tab) => tab.port !== port)
      const gone = [...new Set(tabs.map(({ user }) => user))].filter(
        (user) => !staying.some((tab) => tab.user === user)
      )
      const lost = () => sum(staying, ({ said }) => accepted.filter((text) => !said.has(text)).length)
      const missing = () => sum(staying, ({ offline }) => gone.filter((user) => !offline.includes(user)).length)
      // If this times out, the counts below say what is missing.
      await eventually("all has arrived", () => lost() + missing() === 0, {
        timeout: "10 seconds",
        interval: 50
      }).catch(() => {})
      counts.messages += accepted.length * staying.length
      counts.announcements += gone.length * staying.length
      counts.lost += lost()
      counts.missing += missing()
      counts.wrong += sum(staying, ({ offline }) => {
        const expected = new Set(gone)
        return offline.splice(0).filter((user) => !expected.delete(user)).length
      })
      tabs = await Promise.all(
        tabs.map(async (tab, index) => (tab.port === port ? openTab(pick(running).port, index) : tab))
      )
    }
    // oxlint-disable-next-line no-console -- Run with --silent=false to see the counts.
    console.log(name, counts)
    expect(counts).toMatchObject({ lost: 0, missing: 0, wrong: 0 })
    expect(counts.announcements).toBeGreaterThan(0)
  })
})
