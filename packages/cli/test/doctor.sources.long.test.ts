import * as Effect from "effect/Effect"
import { assert, describe, it } from "vitest"
import { blackhole } from "@gc/harness/blackhole"
import { a, dnsServer, failing, zone } from "@gc/harness/dnsServer"
import { fakeEpmd, nameServer, silentServer, webServer } from "./doctor/fakes.ts"
import { examined, freePort, isWell, reports, node, onlyIn, portOf, run } from "./doctor/setUp.ts"

const extraOf = (name: string, port: number): string => `gc1 - ${name}@127.0.0.1 tls://127.0.0.1:${port}`

describe("doctor, checking discovery by DNS,", () => {
  it("reports the server that answers SERVFAIL", () =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1")
        const dns = (server: string) => ({
          discovery: { dns: { domain: "web.test.", servers: [server], port: portOf(b) } }
        })
        const server = yield* nameServer("SERVFAIL")
        const broken = yield* examined(dns(server))
        const { detail } = reports(broken, "discovery", "servfail")
        assert.include(detail, server)
        onlyIn(broken, "discovery")
        assert.isFalse(broken.findings.some(({ reason }) => reason === "nobody_found"))
        const asked = broken.findings.find(({ step }) => step === "dns")
        assert.strictEqual(asked?.reason, "servfail")
        assert.strictEqual(asked?.about, server)
        isWell(yield* examined(dns(yield* nameServer("NOERROR"))), "dns", "discovery", "peer")
      })
    ))

  it.each([
    ["refuses", nameServer("REFUSED"), "dns_refused"],
    ["is not there", Effect.map(freePort, (port) => `127.0.0.1:${port}`), "unreachable"]
  ])("reports the same reason in the dns and discovery steps for a server that %s", (_, make, word) =>
    run(
      Effect.gen(function* () {
        const dns = { domain: "web.test.", servers: [yield* make] }
        const { findings } = yield* examined({ discovery: { dns } })
        assert.deepStrictEqual(
          findings.filter(({ reason }) => reason !== undefined).map(({ reason, step }) => [step, reason]),
          [
            ["dns", word],
            ["discovery", word]
          ]
        )
      })
    )
  )

  it("names the failing one of two domains, and checks the peers of the other", () =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1")
        const web = zone([a("web.test", "127.0.0.1")])
        const { address } = yield* dnsServer((query) => (query.name === "web.test" ? web : failing(2))(query))
        const dns = { domain: ["web.test.", "worker.test."], servers: [address], port: portOf(b) }
        const examination = yield* examined({ discovery: { dns } })
        assert.include(reports(examination, "discovery", "servfail").detail, "worker.test")
        assert.isTrue(examination.findings.some(({ status, step }) => step === "peer" && status === "ok"))
      })
    ))

  it("reports the broken one of two servers, although lookups succeed", () =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1")
        const [bad, good] = [yield* nameServer("SERVFAIL"), yield* nameServer("NOERROR")]
        const examination = yield* examined({
          discovery: { dns: { domain: "web.test.", servers: [good, bad], port: portOf(b) } }
        })
        isWell(examination, "dns", "discovery", "peer")
        const warnings = examination.findings.filter(({ status }) => status === "warning")
        assert.deepStrictEqual(
          warnings.map(({ about, reason, step }) => [step, about, reason]),
          [["dns", bad, "servfail"]]
        )
      })
    ))
})

describe("doctor, checking a name that no DNS server knows,", () => {
  it("reports that it is only in the hosts file", () =>
    run(
      Effect.gen(function* () {
        const servers = [yield* nameServer("NXDOMAIN")]
        const { findings } = yield* examined({ discovery: { dns: { domain: ["localhost", "web.test"], servers } } })
        const found = findings.filter(({ reason, step }) => step === "dns" && reason !== undefined)
        assert.deepStrictEqual(
          found.map(({ about, reason, status }) => [status, about, reason]),
          [["warning", "localhost", "only_in_hosts_file"]]
        )
        assert.match(found[0]?.detail ?? "", /\(\/etc\/hosts: .*127\.0\.0\.1/)
      })
    ))
})

describe("doctor, checking discovery by epmd,", () => {
  it("reports a registration at whose port nothing listens", () =>
    run(
      Effect.gen(function* () {
        const closed = yield* freePort
        const stale = yield* fakeEpmd([{ name: "b", port: closed, extra: extraOf("b", closed), known: true }])
        const broken = yield* examined({ discovery: { epmd: { port: stale, daemon: false } } })
        const { detail } = reports(broken, "peer", "stale_registration")
        assert.include(detail, "epmd:127.0.0.1")
        onlyIn(broken, "peer")
        const port = portOf(yield* node("b@127.0.0.1"))
        const fresh = yield* fakeEpmd([{ name: "b", port, extra: extraOf("b", port), known: true }])
        isWell(yield* examined({ discovery: { epmd: { port: fresh, daemon: false } } }), "epmd", "peer")
      })
    ))

  it("reports a listed name that epmd does not know when asked", () =>
    run(
      Effect.gen(function* () {
        const port = portOf(yield* node("b@127.0.0.1"))
        const gone = yield* fakeEpmd([{ name: "b", port, extra: extraOf("b", port), known: false }])
        const broken = yield* examined({ discovery: { epmd: { port: gone, daemon: false } } })
        const { detail } = reports(broken, "epmd", "stale_name")
        assert.include(detail, `b at port ${port}`)
        onlyIn(broken, "epmd")
      })
    ))

  it("reports a configured name that epmd does not know", () =>
    run(
      Effect.gen(function* () {
        const port = portOf(yield* node("b@127.0.0.1"))
        const listing = (epmd: number) => ({
          discovery: { static: { nodes: ["b@127.0.0.1"] } },
          resolver: { epmd: { port: epmd } }
        })
        const broken = yield* examined(listing(yield* fakeEpmd([])))
        const { detail } = reports(broken, "peer", "name_unknown")
        assert.match(detail, /"b" is not registered with the epmd/)
        const known = yield* fakeEpmd([{ name: "b", port, extra: extraOf("b", port), known: true }])
        isWell(yield* examined(listing(known)), "peer")
      })
    ))

  it("reports another program that is registered by the name of this node", () =>
    run(
      Effect.gen(function* () {
        const epmd = yield* fakeEpmd([{ name: "a", port: 9_000, extra: "", known: true }])
        const broken = yield* examined({ discovery: { epmd: { port: epmd, daemon: false } } })
        reports(broken, "epmd", "name_taken")
      })
    ))

  it("accepts another program with the name of this node if the node doesn't register", () =>
    run(
      Effect.gen(function* () {
        const port = yield* fakeEpmd([{ name: "a", port: 9_000, extra: "", known: true }])
        isWell(yield* examined({ discovery: { epmd: { port, register: false } } }), "epmd")
      })
    ))

  it("queries the hosts of the nodes option", () =>
    run(
      Effect.gen(function* () {
        const port = yield* fakeEpmd([])
        const { findings } = yield* examined({ discovery: { epmd: { port, nodes: ["b@localhost"] } } })
        assert.deepInclude(
          findings.find(({ step }) => step === "epmd"),
          { about: `localhost:${port}`, status: "ok" }
        )
      })
    ))

  it("reports another program on the port of epmd", () =>
    run(
      Effect.gen(function* () {
        const broken = yield* examined({ discovery: { epmd: { port: yield* webServer, daemon: false } } })
        reports(broken, "epmd", "epmd_unreachable")
        reports(broken, "discovery", "epmd_unreachable")
      })
    ))

  it("only warns about a missing epmd if the node would act as one, and fails otherwise", () =>
    run(
      Effect.gen(function* () {
        const port = yield* freePort
        isWell(yield* examined({ discovery: { epmd: { port } } }))
        const broken = yield* examined({ discovery: { epmd: { port, daemon: false } } })
        reports(broken, "epmd", "epmd_not_running")
        reports(broken, "discovery", "epmd_not_running")
      })
    ))
})

describe("doctor, checking a static list,", () => {
  it("reports a port behind a firewall that drops packets", () =>
    run(
      Effect.gen(function* () {
        const port = yield* blackhole
        const broken = yield* examined({ discovery: { static: { nodes: [`tcp://127.0.0.1:${port}`] } } })
        reports(broken, "peer", "no_answer")
        onlyIn(broken, "peer")
      })
    ))

  it("reports a port that accepts connections but never replies", () =>
    run(
      Effect.gen(function* () {
        const nodes = [`tcp://127.0.0.1:${yield* silentServer}`]
        reports(yield* examined({ discovery: { static: { nodes } } }), "peer", "hangs")
      })
    ))

  it("reports a port on which nothing listens", () =>
    run(
      Effect.gen(function* () {
        const broken = yield* examined({ discovery: { static: { nodes: [`tcp://127.0.0.1:${yield* freePort}`] } } })
        reports(broken, "peer", "refused")
      })
    ))
})
