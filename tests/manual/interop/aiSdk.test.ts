/** Runs src/pubsub/resumable-stream.mjs in three servers of Next.js behind the manual's nginx, with the AI SDK's own client. */
import { assert, it } from "@effect/vitest"
import type { Child } from "@gc/harness/Child"
import { folder } from "@gc/harness/start"
import { eventually, until } from "@gc/harness/until"
import { Effect, Fiber } from "effect"
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { root } from "@gc/harness/markdown"
import { manualConfiguration, startSite, statusOf } from "./support/behindNginx.ts"
import { answerLength, buildChat, type Chat, type Message, recipe } from "./support/nextChat.ts"

const patiently = { timeout: "1 minute", interval: "20 millis" } as const

/** Longer than the default timeout of a stream, in milliseconds. */
const longSilence = 33_000

const textUpTo = (count: number): string => Array.from({ length: count }, (_, index) => `${index + 1} `).join("")
const halfAnswer = textUpTo(answerLength / 2)
const wholeAnswer = textUpTo(answerLength)

const answerIn = (messages: ReadonlyArray<Message>): string =>
  messages.flatMap(({ parts, role }) => (role === "assistant" ? parts.map(({ text = "" }) => text) : [])).join("")

/** Next.js doesn't drain, so a request that arrives as its server closes gets a 502. A user then tries again. */
const fetchAgainAfter502: typeof fetch = async (...request) => {
  const response = await fetch(...request)
  if (response.status !== 502) return response
  await response.body?.cancel()
  return fetch(...request)
}

/** A browser tab with a request in progress. */
interface Tab {
  readonly chat: Chat
  /** Resolves when the response has ended in any way. */
  readonly ended: Promise<void>
}

const outcomeOf = async ({ chat, ended }: Tab) => {
  await ended
  return { status: chat.status, error: chat.error?.message, answer: answerIn(chat.messages) }
}
const complete = { status: "ready", error: undefined, answer: wholeAnswer }
const nothingToResume = { ...complete, answer: "" }

const reachesPause = async (tab: Tab): Promise<Tab> => {
  const { chat } = tab
  const details = () => [chat.status, chat.error?.message, answerIn(chat.messages)]
  await eventually("a tab has half of the answer", () => answerIn(chat.messages) === halfAnswer, {
    ...patiently,
    details
  })
  return tab
}

/** Builds and starts the site, and returns what its users can do. */
const startChats = Effect.gen(function* () {
  const chats = yield* folder
  const { app, openChat } = yield* buildChat(chats)
  const site = yield* startSite(app, manualConfiguration)

  const open = (id: string, port: number): Chat =>
    openChat(id, { api: `http://127.0.0.1:${port}/api/chat`, fetch: fetchAgainAfter502 })
  const saved = (id: string): { readonly messages?: ReadonlyArray<Message> } => {
    const file = join(chats, `${id}.json`)
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}
  }

  /** Sends a message, and waits until its answer has begun. A paused model stops in the middle until `proceed` is called. */
  const ask = async (port: number, { isPaused }: { readonly isPaused: boolean }) => {
    const id = crypto.randomUUID()
    const pause = join(chats, `${id}.pause`)
    if (isPaused) writeFileSync(pause, "")
    const chat = open(id, port)
    const sender: Tab = { chat, ended: chat.sendMessage({ text: "Count." }) }
    const hasBegun = () => saved(id).messages !== undefined && answerIn(chat.messages) !== ""
    await eventually("the answer has begun", hasBegun, { ...patiently, details: () => chat.error?.message })
    return {
      sender,
      proceed: (): void => rmSync(pause),
      savedAnswer: (): string => answerIn(saved(id).messages ?? []),
      resume: (through: number): Tab => {
        const reloaded = open(id, through)
        return { chat: reloaded, ended: reloaded.resumeStream() }
      }
    }
  }
  return { ...site, ask, chats }
})

type Site = Effect.Success<typeof startChats>

/** Sends messages and reloads the page at various points of their answers, including the very end, until `isOver`. */
const keepReloading = async ({ ask, port }: Site, isOver: () => boolean): Promise<void> => {
  for (let round = 0; !isOver(); round++) {
    const { resume, savedAnswer, sender } = await ask(port, { isPaused: false })
    const seen = textUpTo(Math.min(answerLength, 1 + ((round * 17) % (answerLength + 10))))
    await eventually("the sender has read enough", () => answerIn(sender.chat.messages).startsWith(seen), patiently)
    await sender.chat.stop()
    // If there is nothing to resume any more, the answer has to be in the database.
    assert.deepInclude([complete, nothingToResume], await outcomeOf(resume(port)))
    assert.strictEqual(savedAnswer(), wholeAnswer)
  }
}

/** Starts a generation on the server that is about to stop, whose sender leaves, and lets that server read another's. */
const beginAnswers = async ({ ask, port }: Site, stopping: number, other: number) => {
  const [own, foreign] = await Promise.all([ask(stopping, { isPaused: true }), ask(other, { isPaused: true })])
  await own.sender.chat.stop()
  const readers = [own.resume(other), foreign.resume(stopping), foreign.resume(port), foreign.sender]
  await Promise.all(readers.map(reachesPause))

  /** Once the server has stopped listening, adds a reader, and lets the models go on after `silence` milliseconds. */
  return async (silence: number): Promise<void> => {
    readers.push(await reachesPause(own.resume(port)))
    // The other generation ends first, so that only `after()` keeps the server alive for its own.
    foreign.proceed()
    await sleep(silence)
    own.proceed()
    for (const reader of readers) assert.deepStrictEqual(await outcomeOf(reader), complete)
    assert.deepStrictEqual([own.savedAnswer(), foreign.savedAnswer()], [wholeAnswer, wholeAnswer])
    assert.deepStrictEqual(await outcomeOf(own.resume(port)), nothingToResume)
  }
}

const jsonAt = (port: number, path: string): Promise<unknown> =>
  fetch(`http://127.0.0.1:${port}${path}`).then((response) => response.json())

/** Stops a server that has no requests, but a call and a scheduled run. They have to finish, and another server's cache to stay warm. */
const stopDuringWork = async ({ chats }: Site, child: Child, stopping: number, other: number): Promise<void> => {
  const files = ["call", "run"].map((name) => join(chats, `${stopping}.${name}`))
  const price = () => jsonAt(other, "/price")
  const hasMembers = (count: number) => async () => (await jsonAt(other, "/members")) === count
  await eventually("the servers have met", hasMembers(3), patiently)
  const answer = jsonAt(other, `/export/${stopping}`)
  await eventually("the call and the run have begun", () => files.every(existsSync), patiently)
  let warm: unknown
  await eventually("the cache is warm", async () => (warm = await price()) === (await price()), patiently)

  child.signal("SIGTERM")
  assert.strictEqual((await child.endWithin(60_000)).code, 143)
  const ends = [await answer, ...files.map((file) => readFileSync(file, "utf8"))]
  assert.deepStrictEqual(ends, ["finished", "finished", "finished"])
  await eventually("the server has left", hasMembers(2), patiently)
  await eventually("the cache still has its value", async () => (await price()) === warm, patiently)
  for (const file of files) rmSync(file)
}

it("the recipe names the versions of the AI SDK and Next.js that this test runs", () => {
  const { ai, next } = JSON.parse(readFileSync(join(root, "scripts/tools/nextjs/package.json"), "utf8")).devDependencies
  assert.include(readFileSync(join(root, recipe), "utf8"), `the AI SDK ${ai} and Next.js ${next}`)
})

it.live(
  "Next.js finishes its node's work at a stop, and the AI SDK resumes whole answers through two rolling deploys and a long silence, and gets errors after a kill",
  () =>
    Effect.gen(function* () {
      const site = yield* startChats
      const { ask, port, ports, startServer } = site
      const servers = yield* Effect.forEach(ports, startServer)

      const replace = Effect.fnUntraced(function* (index: number, silence: number) {
        const [stopping, other] = [ports[index]!, ports[(index + 1) % 3]!]
        const { child } = servers[index]!
        const finishAnswers = yield* Effect.promise(() => beginAnswers(site, stopping, other))
        child.signal("SIGTERM")
        const isClosed = () => Effect.map(statusOf(stopping, "/ready"), (status) => status === 0)
        yield* until("the server has stopped listening", isClosed, patiently)
        yield* Effect.promise(() => finishAnswers(silence))
        const { code, stderr } = yield* Effect.promise(() => child.endWithin(60_000))
        assert.strictEqual(code, 143)
        assert.notMatch(stderr, /exiting|Error/)
        servers[index] = yield* startServer(stopping)
        return stderr
      })

      yield* Effect.promise(() => stopDuringWork(site, servers[0]!.child, ports[0]!, ports[1]!))
      servers[0] = yield* startServer(ports[0]!)

      let isOver = false
      yield* Effect.addFinalizer(() => Effect.sync(() => (isOver = true)))
      const users = Effect.promise(() => Promise.all([1, 2, 3].map(() => keepReloading(site, () => isOver))))
      const reloading = yield* Effect.forkChild(users)
      assert.include(yield* replace(0, longSilence), "that is fine if your app or its framework is still finishing")
      for (const index of [1, 2, 0, 1, 2]) yield* replace(index, 0)
      isOver = true
      yield* Fiber.join(reloading)

      yield* Effect.promise(async () => {
        const [killed = 0, other = 0] = ports
        const [lost, kept] = await Promise.all([ask(killed, { isPaused: true }), ask(other, { isPaused: true })])
        const affected = [lost.sender, lost.resume(other), kept.resume(killed), ...ports.map(() => lost.resume(port))]
        await Promise.all(affected.map(reachesPause))
        await servers[0]!.child.kill()
        await eventually("each reader has an error", () => affected.every(({ chat }) => chat.status === "error"), {
          ...patiently,
          details: () => affected.map(({ chat }) => chat.status)
        })
        assert.deepStrictEqual(await outcomeOf(lost.resume(port)), nothingToResume)

        const again = await reachesPause(kept.resume(port))
        kept.proceed()
        assert.deepStrictEqual(await outcomeOf(again), complete)
      })
    }),
  600_000
)
