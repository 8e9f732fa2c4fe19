import { Reason } from "@gc/core/unstable/Errors"
import { patience } from "@gc/harness/Child"
import { existsSync, statSync } from "node:fs"
import { createServer } from "node:net"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { forgetfulEpmd } from "./support/forgetfulEpmd.ts"
import { Place, type Program } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const fine = async (program: Program) => {
  const { code, signal, stderr } = await program.ended
  assert.deepStrictEqual({ code, signal }, { code: 0, signal: null }, stderr)
}

/** Runs the program in a terminal of its own. */
const typing = ["sh", "-c", 'exec script --quiet --return --command "exec $*" /dev/null', "sh"]

describe("gcluster try", { timeout: 2 * patience }, () => {
  it("connects two processes, which exchange messages and leave", async () => {
    const a = place.start(["try"])
    await a.said('a@127.0.0.1 has joined the cluster "dev"')
    await a.until("the hint", () => a.stderr.includes("Run this in a second terminal: gcluster try"))
    const cookie = join(place.home, ".gc.cookie")
    assert.isTrue(existsSync(cookie))
    assert.strictEqual(statSync(cookie).mode & 0o777, 0o600)

    const b = place.start(["try"])
    await Promise.all([a.said("b@127.0.0.1 is here"), b.said("a@127.0.0.1 is here")])
    a.type("hello from a")
    await b.said("a> hello from a")
    b.type("hello\tfrom b \u001b[2J")
    await a.said("b> hello\\u0009from b \\u001b[2J")

    b.closeInput()
    await fine(b)
    await a.said("b@127.0.0.1 has left")
    a.signal("SIGINT")
    await fine(a)
    assert.include(a.stdout, "a@127.0.0.1 has left")
  })

  it("prints events and messages as JSON", async () => {
    const a = place.start(["try", "rosa", "--json"])
    const started = await a.event("started", "rosa@127.0.0.1")
    assert.strictEqual(started["cluster"], "dev")
    const b = place.start(["try", "hugo", "--json"])
    const up = await a.event("up", "hugo@127.0.0.1")
    b.type("good morning")
    const message = await a.event("message", "hugo@127.0.0.1")
    assert.deepInclude(message, { text: "good morning", instance: up["instance"] })
    b.signal("SIGTERM")
    await fine(b)
    await a.event("left", "hugo@127.0.0.1")
    assert.deepStrictEqual(
      b.events.filter(({ event, node }) => node === "hugo@127.0.0.1" && event !== "updated").map(({ event }) => event),
      ["started", "up", "leaving", "left"]
    )
  })

  it("keeps lines from a pipe until another node joins, and leaves at the end of the pipe", async () => {
    const a = place.start(["try"])
    a.closeInput(`hello\n${"x".repeat(20_000)}\nlast words`)
    await a.said("has joined the cluster")
    const b = place.start(["try"])
    await b.said("a> last words")
    await fine(a)
    // News about the members is printed independently of the messages, and may appear between them.
    assert.deepStrictEqual(
      b.stdout.split("\n").filter((line) => line.startsWith("a> ")),
      ["a> hello", `a> ${"x".repeat(16_384)}`, `a> ${"x".repeat(3616)}`, "a> last words"]
    )
  })

  it("refuses a name that is in use", async () => {
    await place.start(["try", "rosa"]).said("has joined the cluster")
    const second = await place.run(["try", "rosa"])
    assert.strictEqual(second.code, 1)
    assert.include(second.stderr, "on this machine already uses the name rosa")
    assert.strictEqual(second.stdout, "")
  })

  it("gives several nodes that start at once different names", async () => {
    const programs = Array.from({ length: 3 }, () => place.start(["try", "--json"]))
    for (const program of programs) {
      await program.until("two others", () => {
        // A node may have been seen under a name that it then lost to another one.
        const changes = program.events.filter(({ event }) => ["up", "left", "down"].includes(event))
        const last = new Map(changes.map(({ event, node }) => [node, event]))
        return [...last.values()].filter((event) => event === "up").length === programs.length
      })
    }
    const names = programs.map((program) => program.events.find(({ event }) => event === "started")?.node)
    assert.strictEqual(new Set(names).size, 3, String(names))
  })

  it("chooses another name if the first is registered in the meantime, but fails if the name was given", async () => {
    for (const asked of [[], ["a"]]) {
      const epmd = await forgetfulEpmd("a")
      const program = place.start(["try", ...asked], { ERL_EPMD_PORT: String(epmd.port) })
      if (asked.length === 0) {
        await program.said('b@127.0.0.1 has joined the cluster "dev"')
        program.signal("SIGTERM")
        await fine(program)
      } else {
        const { code, stderr, stdout } = await program.ended
        assert.deepStrictEqual({ code, stdout }, { code: 1, stdout: "" })
        assert.include(stderr, "on this machine already uses the name a;")
      }
      await epmd.close()
    }
  })

  it("runs /who and /help when they are typed, but sends them as text if they start with // or come from a pipe", async ({
    skip
  }) => {
    skip(process.platform !== "linux", "only the `script` of Linux has these flags")
    const a = place.start(["try"], { NO_COLOR: "1" }, typing)
    await a.said("has joined the cluster")
    const b = place.start(["try"])
    await b.said("a@127.0.0.1 is here")
    a.type("/who")
    await a.until("the members", () =>
      /^a@127\.0\.0\.1  alive  for \d+s *  tls:\/\/127\.0\.0\.1:\d+  \(you\)\r\nb@127\.0\.0\.1  alive  for \d+s *  tls:\S+\r$/m.test(
        a.stdout
      )
    )
    a.type("/help")
    await a.said('sends a line that starts with a single "/"')
    a.type("/foo bar")
    await a.said(
      "unknown command /foo; the commands are /who and /help. To send this line as a message, start it with two slashes."
    )
    a.type("//foo bar")
    await b.said("a> /foo bar")
    b.type("/who")
    await a.said("b> /who")
    assert.notInclude(b.stdout, "a> /foo bar\na>", "commands are not sent")
    a.type("\u0004")
    await fine(a)
  })

  it("reports a node that was killed", async () => {
    const a = place.start(["try"])
    await a.said("has joined the cluster")
    const b = place.start(["try"])
    await a.said("b@127.0.0.1 is here")
    b.signal("SIGKILL")
    await a.said(`b@127.0.0.1 is down: ${Reason.explain("closed").detail}`)
  })

  it("starts, with a warning, if another program has the port of epmd", async () => {
    const server = createServer((socket) => socket.on("error", () => {}).end("who are you?"))
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
    const { port } = server.address() as { port: number }
    const a = place.start(["try"], { ERL_EPMD_PORT: String(port) })
    await a.until("the reason", () => a.stderr.includes(`epmd at 127.0.0.1:${port}`))
    a.signal("SIGTERM")
    await fine(a)
    server.close()
  })
})
