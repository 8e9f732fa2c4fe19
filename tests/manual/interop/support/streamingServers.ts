/** The manual's servers that keep a connection open, as a reader would run them on port 3000 of a machine with a network. */
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert } from "vitest"
import { codeOf, root } from "@gc/harness/markdown"
import { edited } from "../../test/support/workflowsGuide.ts"

export interface StreamingServer {
  readonly name: string
  readonly program: string
  /** The path of the stream, and a text that it has to deliver. */
  readonly path: string
  readonly delivers: RegExp
  /** The path and the body of a request that makes the stream deliver that text. */
  readonly post?: readonly [path: string, body: string]
  /** What the server prints while its client is online, and once it is offline. */
  readonly census?: readonly [online: string, offline: string]
}

const source = join(root, "apps/examples/src")
const read = (file: string) => readFileSync(join(source, file), "utf8")
const blockOf = (page: string, language: string, text: string) =>
  codeOf(page, language).find((code) => code.includes(text)) ?? assert.fail(`${page} has no block with ${text}`)

const additions = {
  "chat-server/events.ts": blockOf("docs/recipes/server-sent-events.md", "ts", "RoomRoutes"),
  "chat-server/withEvents.ts": edited(read("chat-server/main.ts"), [
    ['import { Routes } from "./routes.ts"', 'import { Chat, RoomRoutes as Routes } from "./events.ts"'],
    ["[Rooms.layer,", "[Chat.layer, Rooms.layer,"]
  ]),
  "chat-server/withPage.ts": edited(read("chat-server/main.ts"), [
    ['import { Routes } from "./routes.ts"', 'import { PageLive as Routes } from "./page.ts"']
  ]),
  "visit.mjs": `import express from "express"
    ${read("recipes/online.mjs")}
    const app = express()
    ${blockOf("docs/guides/presence.md", "js", "/visit/")}
    app.listen(3000)
    setInterval(() => console.log("visitors: " + online.get("bob").length), 100)`
}

const examples = globSync("{auctions,catalogue,chat-server,gateway,recipes}/*.{ts,mjs}", { cwd: source })

/** The files of a project that has all the servers. They listen on every address, instead of only on loopback. */
export const files: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({ ...Object.fromEntries(examples.map((file) => [file, read(file)])), ...additions }).map(
    ([file, code]) => [file, code.replaceAll('"127.0.0.1"', '"0.0.0.0"')]
  )
)

const chat = {
  path: "/rooms/red/ada",
  delivers: /"hello"/,
  post: ["/rooms/red", "hello"],
  census: ["users online: 1", "users online: 0"]
} as const
const events = { path: "/rooms/red", delivers: /"text":"hello"/, post: ["/rooms/red/hello", ""] } as const

export const chatServers: ReadonlyArray<StreamingServer> = [
  { name: "the chat server in plain Node", program: "recipes/app.mjs", ...chat },
  { name: "the chat server with Effect", program: "chat-server/main.ts", ...chat }
]

export const servers: ReadonlyArray<StreamingServer> = [
  ...chatServers,
  { name: "server-sent events in plain Node", program: "recipes/events.mjs", ...events },
  { name: "server-sent events with Effect", program: "chat-server/withEvents.ts", ...events },
  {
    name: "the route in the guide to presence",
    program: "visit.mjs",
    path: "/visit/bob",
    delivers: /welcome/,
    census: ["visitors: 1", "visitors: 0"]
  },
  {
    name: "the auctions",
    program: "auctions/main.ts",
    path: "/auctions/vase/events",
    delivers: /"bidder":"ada"/,
    post: ["/auctions/vase/bids", '{"bidder":"ada","amount":5}']
  }
]

/** A page's updates soon fill a proxy's buffer, so these wait for a sign of life that arrives without anything behind it. */
const page = { path: "/cluster/events", delivers: /\n:\n\n$/ }

export const livePages: ReadonlyArray<StreamingServer> = [
  { name: "the live page in plain Node", program: "catalogue/main.ts", ...page },
  { name: "the live page with Effect", program: "chat-server/withPage.ts", ...page }
]
