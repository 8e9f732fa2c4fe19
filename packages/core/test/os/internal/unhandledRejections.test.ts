/** Each program runs with and without gc's watcher, and has to behave in the same way. */
import { spawnSync } from "node:child_process"
import { describe, expect, it } from "vitest"

const source = new URL("../../../src/os/internal/unhandledRejections.ts", import.meta.url)

const run = (program: string, copies: number) => {
  const code = `
    const event = "unhandledRejection"
    const reject = () => (void Promise.reject(new Error("forgotten")), new Promise((go) => setTimeout(go, 1)))
    const handler = () => console.log("handled among", process.listenerCount(event))
    const stops = []
    for (let copy = 0; copy < ${copies}; copy++)
      stops.push((await import("${source.href}?" + copy)).watchRejections(() => console.error("seen")))
    ${program}`
  const { status, stderr, stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", code], {
    encoding: "utf8"
  })
  return { status, stdout, seen: stderr.match(/^seen$/gm)?.length ?? 0 }
}

describe("watchRejections", () => {
  it.each([
    ["has no listener", "await reject()", 1, 0],
    ["keeps its listener", "process.on(event, handler); await reject(); await reject()", 0, 1],
    [
      "only exits if it finds no other listener after its report",
      "process.on(event, () => setImmediate(() => process.listenerCount(event) === 1 && process.exit(3))); await reject()",
      3,
      1
    ],
    [
      "prepends its listener",
      "process.on(event, handler); await 0; process.prependListener(event, handler); await reject()",
      0,
      1
    ],
    ["listens once", "process.once(event, handler); await reject(); await reject()", 1, 1],
    [
      "listens once, and has two rejections in one turn",
      "process.once(event, handler); reject(); await reject()",
      1,
      1
    ],
    ["removes its listener", "process.on(event, handler); await 0; process.off(event, handler); await reject()", 1, 0],
    [
      "removes all listeners",
      "process.on(event, handler).on(event, handler); await 0; process.removeAllListeners(event); await reject()",
      1,
      0
    ],
    ["stops watching", "process.on(event, handler); await 0; for (const stop of stops) stop(); await reject()", 0, 0]
  ])("changes nothing for an app with two copies of gc that %s", (_, program, status, seen) => {
    const alone = run(program, 0)
    expect(alone.status).toBe(status)
    expect(run(program, 2)).toEqual({ ...alone, seen: 2 * seen })
  })
})
