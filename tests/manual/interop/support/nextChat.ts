/** Builds a chat app on Next.js and the AI SDK from packed packages, with the files that the recipe for resumable streams shows. */
import { node } from "@gc/harness/Child"
import { installWithNext } from "@gc/harness/packed"
import { folder, start } from "@gc/harness/start"
import { Effect } from "effect"
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import { codeOf, root } from "@gc/harness/markdown"
import { assert } from "vitest"
import type { App } from "./behindNginx.ts"

export const recipe = "docs/recipes/resumable-streams.md"

/** The number of tokens in each answer. */
export const answerLength = 40

/** The part of the SDK's `Chat`, which is the class behind `useChat`, that the test uses. */
export interface Chat {
  readonly status: "submitted" | "streaming" | "ready" | "error"
  readonly error: Error | undefined
  readonly messages: ReadonlyArray<Message>
  sendMessage(message: { readonly text: string }): Promise<void>
  resumeStream(): Promise<void>
  stop(): Promise<void>
}

export interface Message {
  readonly role: string
  readonly parts: ReadonlyArray<{ readonly text?: string }>
}

interface Client {
  readonly openChat: (id: string, options: { readonly api: string; readonly fetch: typeof fetch }) => Chat
}

const shown = (text: string, page = recipe): string => codeOf(page, "js").find((code) => code.includes(text)) ?? ""

/** The guide's `register()`, with the recipe's line and the app's other work below the line that joins. */
const instrumentation = shown("function register(", "docs/guides/frameworks.md").replace(
  /^.*await join\(\).*\n/m,
  (line) => `${line}${shown('registry("resumable-streams")')}\nawait (await import("./util/work.js")).start(cluster)\n`
)

const files: Readonly<Record<string, string>> = {
  "resumable-stream.mjs": readFileSync(join(root, "apps/examples/src/pubsub/resumable-stream.mjs"), "utf8"),
  "instrumentation.js": instrumentation,
  "app/api/chat/[id]/stream/route.js": shown("function GET("),

  "package.json": '{ "type": "module" }',
  "jsconfig.json": '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  // Without `agentUpgrade: false`, the build would look for security advisories on the internet.
  "next.config.mjs": "export default { experimental: { agentUpgrade: false, cpus: 1 } }",
  "app/ready/route.js":
    "export const GET = () => new Response(null, { status: globalThis.cluster.isReady ? 200 : 503 })",

  // A folder stands for the database. A write takes a moment, so that an exit can cut it off.
  "util/chat-store.js": `
    import { readFile, rename, writeFile } from "node:fs/promises"
    import { setTimeout as sleep } from "node:timers/promises"

    const pathOf = (id) => process.env.CHATS + "/" + id + ".json"

    export const readChat = (id) => readFile(/* turbopackIgnore: true */ pathOf(id), "utf8").then(JSON.parse, () => ({}))

    export async function saveChat({ id, ...changes }) {
      await sleep(50)
      const draft = pathOf(crypto.randomUUID())
      await writeFile(draft, JSON.stringify({ ...(await readChat(id)), ...changes }))
      await rename(draft, pathOf(id))
    }`,

  // A call and a scheduled run that each end a second after the signal, and a cache whose values count its lookups.
  "util/work.js": `
    import { once } from "node:events"
    import { existsSync, writeFileSync } from "node:fs"
    import { setTimeout as sleep } from "node:timers/promises"

    const pathOf = (name) => process.env.CHATS + "/" + process.env.PORT + "." + name

    export async function start(cluster) {
      const outlastSignal = async (name) => {
        writeFileSync(/* turbopackIgnore: true */ pathOf(name), "began")
        await once(cluster.draining, "abort")
        await sleep(1000)
        writeFileSync(/* turbopackIgnore: true */ pathOf(name), "finished")
        return "finished"
      }
      cluster.serve("export-" + process.env.PORT, () => outlastSignal("call"))
      cluster.schedule("report-" + process.env.PORT, { cron: "* * * * * *" }, async () => {
        if (existsSync(/* turbopackIgnore: true */ pathOf("call"))) await outlastSignal("run")
      })
      let lookups = 0
      globalThis.prices = await cluster.cache("prices", { lookup: () => ++lookups, maxAge: "1 hour" })
    }`,
  "app/price/route.js": 'export const GET = async () => Response.json(await globalThis.prices.get("tea"))',
  "app/members/route.js": "export const GET = () => Response.json(globalThis.cluster.members.length)",
  "app/export/[port]/route.js": `
    export async function GET(_, { params }) {
      const call = globalThis.cluster.call("export-" + (await params).port, null, { timeout: "1 minute" })
      return Response.json(await call.catch((error) => error.message))
    }`,

  // The model counts, and is quiet in the middle for as long as its chat has a file that ends in ".pause".
  "util/model.js": `
    import { MockLanguageModelV4 } from "ai/test"
    import { existsSync } from "node:fs"
    import { setTimeout as sleep } from "node:timers/promises"

    async function* count(chat) {
      const isPaused = () => existsSync(/* turbopackIgnore: true */ process.env.CHATS + "/" + chat + ".pause")
      yield { type: "text-start", id: "text" }
      for (let token = 1; token <= ${answerLength}; token++) {
        yield await sleep(25, { type: "text-delta", id: "text", delta: token + " " })
        while (token === ${answerLength / 2} && isPaused()) await sleep(25)
      }
      yield { type: "text-end", id: "text" }
      yield { type: "finish", finishReason: { unified: "stop" }, usage: { inputTokens: {}, outputTokens: {} } }
    }

    export const modelFor = (chat) =>
      new MockLanguageModelV4({ doStream: async () => ({ stream: ReadableStream.from(count(chat)) }) })`,

  "app/api/chat/route.js": `
    import { createResumableStreamContext } from "@/resumable-stream.mjs"
    import { saveChat } from "@/util/chat-store"
    import { modelFor } from "@/util/model"
    import * as ai from "ai"
    import { after } from "next/server"

    export async function POST(request) {
      const { id, messages } = await request.json()
      const answer = ai.streamText({ model: modelFor(id), messages: await ai.convertToModelMessages(messages) })
      const activeStreamId = ai.generateId()
      let started
      const onEnd = async (chat) => {
        await started
        await saveChat({ id, messages: chat.messages, activeStreamId: null })
      }
      return ai.createUIMessageStreamResponse({
        stream: ai.toUIMessageStream({
          stream: answer.stream,
          originalMessages: messages,
          generateMessageId: ai.generateId,
          onEnd
        }),
        consumeSseStream({ stream }) {
          started = createResumableStreamContext({ waitUntil: after })
            .createNewResumableStream(activeStreamId, () => stream)
            .then(() => saveChat({ id, messages, activeStreamId }))
        }
      })
    }`,

  "client.mjs": `
    import { Chat } from "@ai-sdk/react"
    import { DefaultChatTransport } from "ai"

    export const openChat = (id, options) => new Chat({ id, transport: new DefaultChatTransport(options) })`
}

const load = <Module>(...path: ReadonlyArray<string>): Effect.Effect<Module> =>
  Effect.promise(() => import(pathToFileURL(join(...path)).href) as Promise<Module>)

/** Builds the app, which keeps its chats in the folder `chats`. Returns it with the SDK's client. */
export const buildChat = Effect.fnUntraced(function* (chats: string) {
  const project = yield* folder
  const modules = yield* Effect.promise(() => installWithNext(project))
  for (const [name, code] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true })
    writeFileSync(join(project, name), code)
  }

  const main = join(modules, "next/dist/bin/next")
  const env = { NEXT_TELEMETRY_DISABLED: "1", CHATS: chats, GC_CLUSTER: "shop", GC_DISCOVERY_EPMD: "{}" }
  const build = yield* start(node(main, "build"), { cwd: project, env: { ...env, HOME: project }, ownGroup: true })
  if ((yield* build.ended).code !== 0) throw build.child.problem("failed")

  assert.notMatch(build.child.stdout + build.child.stderr, /warning/i)

  const app: App = { name: "Next.js", main, args: ["start", project, "--hostname", "127.0.0.1"], env, files: {} }
  return { app, ...(yield* load<Client>(project, "client.mjs")) }
})
