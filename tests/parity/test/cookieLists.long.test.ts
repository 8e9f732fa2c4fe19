/** A list of cookies works in every place of a cookie, or else the node says why it doesn't. */
import { Address, Cluster, Peer } from "@gc/core"
import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/lastRelease"
import { Effect, Redacted } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { inspect } from "node:util"
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest"
import { arrange, lists, newCookie, oldCookie, type Places } from "./support/cookies.ts"
import type { Api } from "./support/situations.ts"
import { type App, memberCount, membersAfterDiscovery, start } from "./support/sockets.ts"

const [first, , last] = lists
const places = ["cookie", "cookieFile", "GC_COOKIE", "GC_COOKIE_FILE", "home"]
const secrets = /1a1a1a|2b2b2b|horse/

afterEach(() => void vi.unstubAllEnvs())

let started = 0

const startWith = (api: Api, given: Places, seeds: Array<Pick<App, "addresses">> = [], more = {}) => {
  const { env, options } = arrange(given)
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
  return start(api, seeds, { options: { node: `n${started++}@127.0.0.1`, ...options, ...more }, settle: 0 })
}

/** Lets one node dial another. Returns the warnings of both if they meet, and otherwise "refused". */
const dial = async (api: Api, from: Places, to: Places) => {
  const listener = await startWith(api, to)
  const dialer = await startWith(api, from, [listener])
  const hasMet = (await dialer.on(membersAfterDiscovery)) === 2
  const logs = [...dialer.logs, ...listener.logs]
  await dialer.stop()
  await listener.stop()
  return hasMet ? logs : "refused"
}

/** Whether the diagnosis, on which the doctor relies, gets through to a node. */
const diagnose = async (from: Places, { addresses }: Pick<App, "addresses">) => {
  const peer = Peer.fromAddress(Address.parseUnsafe(addresses[0]))
  const effect = Cluster.Cluster.use((cluster) => Effect.map(cluster.diagnose(peer), ({ ok }) => ok))
  return (await startWith("effect", from)).on({ effect })
}

const invalidLists = {
  "an empty cookie": [{ label: "k1", cookie: "" }],
  "no label": [{ cookie: newCookie }],
  "a misspelt key": [{ label: "k1", cooky: newCookie }],
  "swapped fields": [{ label: newCookie, cookie: "k1" }],
  "a passphrase as its label": [{ label: "correct horse battery staple", cookie: "k1" }],
  "one label twice": [oldCookie, newCookie].map((cookie) => ({ label: "k0", cookie })),
  "three cookies": ["k0", "k1", "k2"].map((label) => ({ label, cookie: newCookie }))
}

describe.each(["node", "effect"] as const)("with the %s API", (api) => {
  it.each([
    ...places.map((place) => [place, (text) => ({ [place]: text })]),
    ["cookie, as arrays", (text) => ({ cookie: text === oldCookie ? text : JSON.parse(text) })]
  ])("the manual's lists in %s keep each step connected, and lock the old cookie out", async (_, put) => {
    const steps = [oldCookie, ...lists].map(put)
    const bothWays = async (one, other) => [await dial(api, one, other), await dial(api, other, one)]
    for (const step of [0, 1, 2]) expect(await bothWays(steps[step], steps[step + 1])).toEqual([[], []])
    expect(await bothWays(steps[0], steps[3])).toEqual(["refused", "refused"])
  })

  const indented = `${JSON.stringify(JSON.parse(last), null, "\t")}\n`
  const fromWindows = `\ufeff${indented.replaceAll("\n", "\r\n")}`

  it.each([
    ["indented", indented],
    ["with CRLF and a byte order mark", fromWindows],
    ["as UTF-16LE", Buffer.from(fromWindows, "utf16le")],
    ["as UTF-16BE", Buffer.from(fromWindows, "utf16le").swap16()],
    ["in single quotes", `'${last}' \r\n`],
    ["with sorted keys", JSON.stringify([{ cookie: newCookie, label: "k1" }])]
  ])("a list works in a file that is saved %s", async (_, cookieFile) => {
    expect(await dial(api, { GC_COOKIE: last }, { cookieFile })).toEqual([])
  })

  it.each(Object.entries(invalidLists))("a list with %s stops the start, and isn't quoted", async (_, list) => {
    for (const place of places) {
      const error = await startWith(api, { [place]: JSON.stringify(list) }).catch((error) => error)
      expect(error.message).toMatch(/cookie/i)
      expect(inspect(error, { depth: 9 })).not.toMatch(secrets)
    }
  })

  it("a cookie or a list in place of a path isn't quoted", async () => {
    for (const cookieFile of [oldCookie, first, last.replace(newCookie, "horse ".repeat(50))]) {
      const error = await startWith(api, {}, [], { cookieFile }).catch((error) => error)
      expect(error.message).toMatch(/cookie/i)
      expect(inspect(error, { depth: 9 })).not.toMatch(secrets)
    }
  })

  it.each([
    ["has lost its quotes", "GC_COOKIE", last.replaceAll('"', "")],
    ["is in double quotes", "GC_COOKIE_FILE", `"${last}"`],
    ["was encoded twice", "cookie", JSON.stringify(last)],
    ["was expanded by a shell", "GC_COOKIE", `[cookie:${newCookie}]`],
    ["follows a comment", "cookieFile", `# rotated in May\n${last}`],
    ["has a misspelt first key", "cookieFile", last.replace("label", "lable")],
    ["is cut short", "cookieFile", last.slice(0, -9)],
    ["has a trailing comma", "home", last.replace("}]", "},]")]
  ])("a list that %s stops the start, and isn't quoted", async (_, place, text) => {
    const error = await startWith(api, { [place]: text }).catch((error) => error)
    expect(error.message).toContain("looks like a list")
    expect(inspect(error, { depth: 9 })).not.toMatch(secrets)
  })

  it.each([
    "[174,47,154,16,202,193,206,113]",
    '{"cookie":"q8Zr!m2-Vt7x"}',
    '[{"key":"q8Zr!m2-Vt7x"}]',
    "[{q8Zr!m2-Vt7x_Lp0"
  ])("%s in a file is a passphrase", async (text) =>
    expect(await dial(api, { cookie: [{ label: "k0", cookie: text }] }, { cookieFile: text })).toEqual([])
  )

  it("a listener refuses the text of its list as a passphrase", async () => {
    for (const list of lists) {
      expect(await dial(api, { cookie: [{ label: "k0", cookie: list }] }, { cookieFile: list })).toBe("refused")
    }
  })

  it("a single cookie beside a variable keeps its precedence, without a warning", async () => {
    const winner = { cookie: { node: newCookie, effect: oldCookie }[api] }
    expect(await dial(api, winner, { cookie: oldCookie, GC_COOKIE: newCookie })).toEqual([])
    expect(await dial(api, winner, { cookieFile: oldCookie, GC_COOKIE_FILE: newCookie })).toEqual([])
  })
})

describe.each(["GC_COOKIE", "GC_COOKIE_FILE"])("a configuration's list behind %s", (variable) => {
  it.each([[last], [JSON.parse(last)]])("is overridden, with a warning unless the labels agree", async (cookie) => {
    const logs = await dial("node", { cookie: oldCookie }, { cookie, [variable]: oldCookie })
    expect(logs).toEqual([expect.stringContaining(variable)])
    expect((await startWith("node", { cookie, [variable]: last })).logs).toEqual([])
  })
})

describe("Cluster.layer", () => {
  it("accepts a list as a Redacted string", async () => {
    expect(await dial("effect", { GC_COOKIE: last }, { cookie: Redacted.make(first) })).toEqual([])
  })
})

describe("a variable beside a different ~/.gc.cookie", () => {
  it.each([
    ["the old cookie", { home: last, GC_COOKIE: oldCookie }, oldCookie, last],
    ["a list", { home: oldCookie, GC_COOKIE: last }, last, oldCookie]
  ])("is all that a node and its diagnosis use if it has %s", async (_, given, inVariable, inFile) => {
    for (const api of ["node", "effect"] as const) {
      expect(await dial(api, given, { cookie: inVariable })).toEqual([])
      expect(await dial(api, given, { cookie: inFile })).toBe("refused")
      expect(await dial(api, { cookie: inFile }, given)).toBe("refused")
    }
    expect(await diagnose(given, await startWith("effect", { cookie: inVariable }))).toBe(true)
    expect(await diagnose(given, await startWith("effect", { cookie: inFile }))).toBe(false)
  })
})

describe("a process of the last release", () => {
  const startReleased = async (given: Places, seeds: ReadonlyArray<string> = []) => {
    await unpackReleased()
    const command = node(new URL("programs/app.mjs", import.meta.url), "released", ...seeds)
    const released = new Child(command, { env: arrange(given).env })
    onTestFinished(async () => void (await released.kill()))
    return { addresses: (await released.matched(/listening at (\S+)\n/)).slice(1), stop: () => released.stop() }
  }

  const passphrase = "correct horse battery staple"

  it.each([
    ["a single cookie", { GC_COOKIE: oldCookie }],
    ["a passphrase with quotes and blanks around it", { GC_COOKIE: `"${passphrase}" \r` }],
    ["a passphrase in UTF-16", { GC_COOKIE_FILE: Buffer.from(`\ufeff${passphrase}\r\n`, "utf16le") }],
    ["umlauts in UTF-16", { GC_COOKIE_FILE: Buffer.from("\ufeffzwölf große Vögel\r\n", "utf16le") }],
    ["a list in GC_COOKIE", { GC_COOKIE: first }],
    ["a list in a file", { GC_COOKIE_FILE: `${last}\n` }],
    ["the same list in ~/.gc.cookie and in GC_COOKIE", { home: last, GC_COOKIE: last }]
  ])("can be joined and diagnosed, and can join, if all nodes have %s", async (_, given) => {
    const seed = await startReleased(given)
    for (const api of ["node", "effect"] as const) {
      const app = await startWith(api, given, [seed])
      expect([await app.on(membersAfterDiscovery), app.logs]).toEqual([2, []])
      await app.stop()
    }
    expect(await diagnose(given, seed)).toBe(true)
    await seed.stop()
    const listener = await startWith("effect", given)
    await startReleased(given, listener.addresses)
    await expect.poll(() => listener.on(memberCount), { timeout: 30_000 }).toBe(2)
  })
})

describe("gcluster", () => {
  const run = (given: Places, ...command: Array<string>) => {
    const { env, options } = arrange(given)
    const settings = { cluster: "parity", transport: { tcp: { host: "127.0.0.1", port: 0 } }, ...options }
    writeFileSync(join(env.HOME, "gc.json"), JSON.stringify(settings), { mode: 0o600 })
    const program = new URL("../../../packages/cli/src/bin.ts", import.meta.url)
    return new Child(node(program, ...command, "--json"), { env, cwd: env.HOME }).ended
  }

  it.each(places)("rejects an invalid list in %s, and accepts a valid one", async (place) => {
    for (const command of [["config", "check"], ["doctor"]]) {
      const { code, stdout } = await run({ [place]: first.replace("k1", "k0") }, ...command)
      expect([code === 0, /label/.test(stdout), secrets.test(stdout)]).toEqual([false, true, false])
    }
    expect(await run({ [place]: first }, "config", "check")).toMatchObject({ code: 0, stderr: "" })
  })

  it("uses a variable instead of ~/.gc.cookie", async () => {
    const { addresses } = await startWith("node", { cookie: newCookie })
    const members = (given: Places) => run(given, "members", "--cluster", "parity", "--via", addresses[0])
    expect((await members({ home: oldCookie, GC_COOKIE: newCookie })).code).toBe(0)
    expect((await members({ home: newCookie, GC_COOKIE: oldCookie })).code).not.toBe(0)
  })

  it("makes a list without its quotes a finding of the doctor", async () => {
    const { stdout } = await run({ cookieFile: last.replaceAll('"', "") }, "doctor")
    const findings = stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line))
    expect(findings).toContainEqual(
      expect.objectContaining({ status: "failed", detail: expect.stringContaining("looks like a list") })
    )
  })
})
