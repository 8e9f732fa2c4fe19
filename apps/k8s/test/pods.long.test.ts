/**
 * Simulates the pods of the manifests: processes with the environment of a pod, at addresses of loopback, and a DNS server like the one of
 * the cluster.
 */
import { assert, describe, it } from "@effect/vitest"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import type * as Scope from "effect/Scope"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { freePort } from "./support/freePort.ts"
import { makeKubeDns, resolvConf } from "./support/kubeDns.ts"
import { environmentOf, readManifest } from "./support/manifests.ts"
import { type Pod, startPod } from "./support/pod.ts"

/** The addresses of this test run, in 127.64.0.0/10 by the process id. */
const network = `127.${64 + ((process.pid >> 8) & 63)}.${process.pid & 255}`

/** A Kubernetes namespace with its DNS server. `start` starts pods of a manifest. */
const makeNamespace = Effect.fnUntraced(function* (path: string, server: string) {
  const manifest = readManifest(path)
  const { name } = manifest.service.metadata
  const port = yield* freePort(server)
  const dns = yield* makeKubeDns(name, port, server)
  const made = yield* folder
  writeFileSync(join(made, "cookie"), `hex:${"0123456789abcdef".repeat(4)}`, { mode: 0o400 })
  writeFileSync(join(made, "resolv.conf"), resolvConf(server))
  const files = { GC_CLUSTER: name, GC_COOKIE_FILE: join(made, "cookie") }
  const start = Effect.fnUntraced(function* (pod: string, address: string) {
    return yield* startPod({
      ...environmentOf(manifest, pod, address),
      ...files,
      GC_DISCOVERY_DNS_RESOLV_CONF: join(made, "resolv.conf"),
      GC_DISCOVERY_DNS_PORT: `${port}`,
      GC_TRANSPORT_TCP_PORT: `${port}`,
      GC_HEALTH_PORT: `${yield* freePort("::")}`
    })
  })
  return { dns, start, name }
})

/** Asserts that `/members` of all pods lists exactly these pods. */
const assertMembers = Effect.fnUntraced(function* (pods: ReadonlyArray<Pod>) {
  const nodes = pods.map(({ node }) => node).toSorted()
  for (const pod of pods) {
    for (const node of nodes) yield* pod.logged(node === pod.node ? "joined the cluster" : `${node} is up`)
    const { body, status } = yield* pod.page("/members")
    assert.strictEqual(status, 200)
    const members = body as ReadonlyArray<{ readonly name: string; readonly state: string; readonly self: boolean }>
    assert.deepStrictEqual(members.map((member) => member.name).toSorted(), nodes)
    assert.isTrue(members.every(({ state }) => state === "alive"))
    assert.deepStrictEqual(
      members.flatMap((member) => (member.self ? [member.name] : [])),
      [pod.node]
    )
  }
})

/** The events about a node in the log of a pod: `up`, `left`, `down`. */
const eventsOf = (pod: Pod, about: string) =>
  pod.log.flatMap(({ message }) =>
    message.startsWith(`${about} `) ? [message.slice(about.length).split(/[ :]/)[2] ?? ""] : []
  )

/** The warning about a pod that does not listen within 20 seconds, which may happen on a busy machine. */
const expectedWarning = "cannot reach a peer that discovery lists"

const assertNoWarnings = (pods: ReadonlyArray<Pod>) => {
  for (const { log, node, stderr } of pods) {
    assert.deepStrictEqual(
      log.filter(({ level, message }) => level !== "INFO" && !message.startsWith(expectedWarning)),
      [],
      node
    )
    assert.strictEqual(stderr, "")
  }
}

/** Runs a test in a namespace, or skips it if port 53 needs root. */
const inNamespace = (
  path: string,
  server: string,
  test: (namespace: Effect.Success<ReturnType<typeof makeNamespace>>) => Effect.Effect<void, unknown, Scope.Scope>,
  skip: (reason: string) => void
) =>
  Effect.gen(function* () {
    const made = yield* Effect.result(makeNamespace(path, server))
    if (Result.isSuccess(made)) return yield* test(made.success)
    assert.strictEqual(made.failure.code, "EACCES")
    return skip("port 53 needs root, and a resolv.conf cannot name another port")
  })

describe("three pods", () => {
  it.live("find each other by A records in a Deployment, also during a rolling update", ({ skip }) =>
    inNamespace(
      "manifests/a.yaml",
      `${network}.10`,
      Effect.fnUntraced(function* ({ dns, start, name }) {
        const one = yield* start("gc-a-1", `${network}.11`)
        yield* dns.untilQueried(name)
        yield* assertMembers([one])
        assert.deepStrictEqual(yield* one.page("/healthz"), { status: 200, body: { phase: "Member" } })
        const searched = ["default.svc.cluster.local", "svc.cluster.local", "cluster.local"].map(
          (zone) => `${name}.${zone}`
        )
        assert.deepStrictEqual([...new Set(dns.queried)], [...searched, name])

        const [p1, p2, p3, p4] = [11, 12, 13, 14].map((host) => ({
          name: `gc-a-${host - 10}`,
          address: `${network}.${host}`
        }))
        if (!p1 || !p2 || !p3 || !p4) return
        dns.list([p1, p2, p3])
        const before = dns.queried.length
        const two = yield* start(p2.name, p2.address)
        const three = yield* start(p3.name, p3.address)
        yield* assertMembers([one, two, three])
        assert.deepStrictEqual([...new Set(dns.queried.slice(before))], searched.slice(0, 1))

        dns.list([p1, p3, p4])
        const four = yield* start(p4.name, p4.address)
        yield* assertMembers([one, two, three, four])
        // A stopped peer delays the leaving node, so that the test can see its phase.
        three.signal("SIGSTOP")
        two.signal("SIGTERM")
        const health = yield* Effect.repeat(two.page("/healthz"), { until: ({ status }) => status !== 200 })
        three.signal("SIGCONT")
        assert.deepStrictEqual(health, { status: 503, body: { phase: "Leaving" } })
        assert.strictEqual((yield* two.end).code, 0)
        for (const pod of [one, three, four]) {
          yield* pod.logged(`${two.node} has left`)
          assert.deepStrictEqual(eventsOf(pod, two.node), ["up", "left"])
        }
        yield* assertMembers([one, three, four])
        assertNoWarnings([one, two, three, four])
      }),
      skip
    )
  )

  it.live("find each other by SRV records in a StatefulSet, also at a new address after a crash", ({ skip }) =>
    inNamespace(
      "manifests/srv.yaml",
      `${network}.20`,
      Effect.fnUntraced(function* ({ dns, start, name }) {
        const pods = [0, 1, 2].map((index) => ({ name: `${name}-${index}`, address: `${network}.${21 + index}` }))
        const [zero, one, two] = yield* Effect.forEach(pods, (pod) => start(pod.name, pod.address))
        if (!zero || !one || !two) return
        yield* assertMembers([zero])
        yield* dns.untilQueried(`_gc._tcp.${name}`)
        dns.list(pods)
        yield* assertMembers([zero, one, two])
        assert.strictEqual(one.node, `${name}-1@${name}-1.${name}`)

        one.signal("SIGKILL")
        yield* one.end
        dns.list(pods.map((pod, index) => (index === 1 ? { ...pod, address: `${network}.24` } : pod)))
        const again = yield* start(`${name}-1`, `${network}.24`)
        for (const pod of [zero, two]) yield* pod.logged(`${again.node} is up`, 2)
        yield* assertMembers([zero, again, two])
        for (const pod of [zero, two]) {
          const { body } = yield* pod.page("/members")
          const found = (
            body as ReadonlyArray<{ readonly name: string; readonly addresses: ReadonlyArray<string> }>
          ).find((member) => member.name === again.node)
          assert.include(found?.addresses[0], `//${network}.24:`)
          assert.deepStrictEqual(
            eventsOf(pod, one.node).filter((word) => word === "up" || word === "down"),
            ["up", "down", "up"]
          )
        }
      }),
      skip
    )
  )
})

describe("the program", () => {
  it.live("exits with 1 and names a missing or wrong variable", () =>
    Effect.gen(function* () {
      const manifest = readManifest("manifests/a.yaml")
      const healthPort = `${yield* freePort("::")}`
      const right: Record<string, string> = {
        ...environmentOf(manifest, "gc-a-1", "127.0.0.1"),
        GC_HEALTH_PORT: healthPort
      }
      for (const [key, value] of [
        ["GC_CLUSTER", undefined],
        ["GC_DISCOVERY_DNS_DOMAIN", undefined],
        ["GC_COOKIE_FILE", undefined],
        ["GC_DISCOVERY_DNS_TYPE", "MX"],
        ["GC_COOKIE_FILE", "/nonexistent/cookie"]
      ] as const) {
        const { [key]: _, ...rest } = right
        const pod = yield* startPod(value === undefined ? rest : { ...rest, [key]: value })
        assert.strictEqual((yield* pod.end).code, 1)
        assert.lengthOf(
          pod.log.filter(({ level }) => level === "FATAL"),
          1
        )
        assert.include(pod.log.at(-1)?.message, value?.startsWith("/") === true ? value : key)
        assert.strictEqual(pod.stderr, "")
      }
    })
  )
})
