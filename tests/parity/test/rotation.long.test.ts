import { Child, node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { describe, expect, it, onTestFinished } from "vitest"
import { arrange, lists, oldCookie, page } from "./support/cookies.ts"

const caller = new URL("programs/caller.mjs", import.meta.url)
const gcluster = new URL("../../../packages/cli/src/bin.ts", import.meta.url)

/** The page's check of the result, with the arguments of the shell in place of `npx gcluster`. */
const check = /^for address .*?^done$/ms.exec(page)?.[0].replaceAll("npx gcluster", '"$@"') ?? ""

/** Leaves out the warning about a pause, which a busy machine can cause in any process. */
const complaintsOf = ({ stderr, stdout }: Child) =>
  `${stdout}${stderr}`.split("\n").filter((line) => /warn|error/i.test(line) && !line.includes("the event loop"))

describe("the manual's rotation of the cookie", () => {
  it("fails no call while three processes restart one by one, and locks the old cookie out", async () => {
    const ports = await freePorts(3)
    const apps = [
      { api: "node", place: "GC_COOKIE_FILE" },
      { api: "effect", place: "GC_COOKIE_FILE" },
      { api: "node", place: "GC_COOKIE" }
    ]
    const environment = (index: number, cookie: string) => ({
      ...arrange({ [apps[index].place]: cookie }).env,
      GC_CLUSTER: "shop",
      GC_TRANSPORT_TCP: JSON.stringify({ host: "127.0.0.1", port: ports[index] }),
      GC_DISCOVERY_STATIC_NODES: ports.map((port) => `127.0.0.1:${port}`).join()
    })
    const launch = (index: number, cookie: string) => {
      const child = new Child(node(caller, apps[index].api), { env: environment(index, cookie) })
      onTestFinished(async () => void (await child.kill()))
      return child
    }
    const stop = async (child: Child) => {
      child.closeInput()
      expect([(await child.ended).code, complaintsOf(child)]).toEqual([0, []])
    }
    const running = apps.map((_, index) => launch(index, oldCookie))
    const allAnswer = () =>
      Promise.all(running.flatMap((child) => running.map(({ pid }) => child.said(`answered by ${pid}.`))))

    await allAnswer()
    for (const list of lists) {
      for (const index of apps.keys()) {
        await stop(running[index])
        running[index] = launch(index, list)
        await allAnswer()
      }
    }
    expect(running.flatMap(complaintsOf)).toEqual([])
    const shell = new Child(["sh", "-c", check, "sh", ...node(gcluster)], { env: environment(0, oldCookie) })
    await shell.ended
    expect(shell.lines.toSorted()).toEqual(ports.map((port) => `tls://127.0.0.1:${port} refuses`).toSorted())
    expect(running.filter(({ outcome }) => outcome !== undefined)).toEqual([])
  })
})
