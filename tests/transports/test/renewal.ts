import { assert, describe, it } from "@effect/vitest"
import type * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import type { TlsMaterial } from "@gc/core/StreamOptions"
import * as Sockets from "@gc/core/unstable/Sockets"
import { Transport } from "@gc/core/Transport"
import { logTo } from "@gc/harness/logs"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import * as TestClock from "effect/testing/TestClock"
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { configured, files, nodeFiles, transportOf } from "./configuring.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { pair } from "./peers.ts"
import { fixture, local, material, mtls, node, psk } from "./security.ts"
import { addressOf, reasonOf } from "./support.ts"

/** Runs a test on a virtual clock that starts today, with the lines that it logs. */
const withLog = <E, R>(test: (lines: ReadonlyArray<string>) => Effect.Effect<void, E, R>) =>
  Effect.suspend(() => {
    const lines: Array<string> = []
    const logs = logTo(lines)
    return Effect.provide(Effect.andThen(TestClock.setTime(Date.now()), test(lines)), logs)
  })

/** Waits until no file has been in use for several turns of the event loop. */
const readsFinished = Effect.promise(async () => {
  for (let idleTurns = 0; idleTurns < 5; idleTurns++) {
    await new Promise((resolve) => setImmediate(resolve))
    if (process.getActiveResourcesInfo().some((name) => /^FSReq|CloseReq/.test(name))) idleTurns = 0
  }
})

/** Advances the virtual clock, which by itself doesn't wait for real reads. */
export const passSeconds = (seconds: number) =>
  Effect.repeat(Effect.andThen(TestClock.adjust("1 second"), readsFinished), { times: seconds - 1 })

/** The time in which a node uses changed files. */
const renewed = passSeconds(6)

const chained = `${fixture("chained.pem")}${fixture("middle.pem")}`

export const renewal = (subject: TransportUnderTest): void => {
  const trustsAll = subject.make({
    ...local,
    tls: { ...material("node-a"), ca: ["ca.pem", "other-ca.pem"].map(fixture) }
  })

  /** Returns the DNS names of the certificate at an address. */
  const namesAt = (address: Address.Address, dialer: Transport["Service"] = trustsAll) =>
    Effect.scoped(Effect.map(dialer.dial(address, mtls), ({ proof }) => (proof._tag === "Mtls" ? proof.names.dns : [])))

  /** Starts a listener with the files of `node-a`, after `prepare` has changed their folder. */
  const started = Effect.fnUntraced(function* (prepare: (folder: string) => void = () => {}) {
    const read = yield* configured(subject, { ...local, security: "mtls", tls: files }, nodeFiles("node-a"))
    const folder = dirname(read.source)
    prepare(folder)
    const transport = yield* transportOf(read)
    const listener = yield* transport.listen(mtls)
    return { folder, transport, listener, address: addressOf(listener) }
  })

  const write = (folder: string, contents: Readonly<Record<string, string>>): void => {
    for (const [name, text] of Object.entries(contents)) writeFileSync(join(folder, name), text, { mode: 0o600 })
  }

  describe("renewed certificate files", () => {
    it.effect("are used for listening and dialing, and open connections stay", () =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          const { address, folder, listener, transport } = yield* started()
          const open = yield* trustsAll.dial(address, mtls)
          const accepted = yield* listener.accept
          // A renewal that is read between two files logs no warning.
          write(folder, { "node.key": fixture("node-b.key") })
          yield* passSeconds(2)
          write(folder, { "node.pem": fixture("node-b.pem") })
          yield* renewed
          assert.deepStrictEqual(yield* namesAt(address), ["b.test"])
          const other = yield* trustsAll.listen(mtls)
          yield* transport.dial(addressOf(other), mtls)
          const { proof } = yield* other.accept
          assert.deepStrictEqual(proof._tag === "Mtls" && proof.names.dns, ["b.test"])
          yield* open.send([Uint8Array.of(7)])
          assert.deepStrictEqual([...(yield* accepted.receive)[0]], [7])
          assert.deepStrictEqual(lines, [
            `transport.${subject.name}.tls: the files have changed, and new connections will use them`
          ])
        })
      )
    )

    it.effect("are followed through a swapped symbolic link, as Kubernetes has it, also to another authority", () =>
      withLog(
        Effect.fnUntraced(function* () {
          const swap = (folder: string, version: string, contents: Readonly<Record<string, string>>) => {
            mkdirSync(join(folder, version))
            write(join(folder, version), contents)
            symlinkSync(version, join(folder, "..data_tmp"))
            renameSync(join(folder, "..data_tmp"), join(folder, "..data"))
          }
          const { address, folder, listener, transport } = yield* started((at) => {
            swap(at, "..1", nodeFiles("node-a"))
            for (const name of Object.values(files)) {
              rmSync(join(at, name))
              symlinkSync(join("..data", name), join(at, name))
            }
          })
          const foreign = subject.make(node("foreign", "other-ca"))
          const theirs = addressOf(yield* foreign.listen(mtls))
          assert.strictEqual((yield* reasonOf(transport.dial(theirs, mtls)))._tag, "SecurityFailed")
          swap(folder, "..2", nodeFiles("foreign", "other-ca"))
          rmSync(join(folder, "..1"), { recursive: true })
          yield* renewed
          assert.deepStrictEqual(yield* namesAt(theirs, transport), ["a.test"])
          yield* foreign.dial(address, mtls)
          assert.strictEqual((yield* listener.accept).proof._tag, "Mtls")
        })
      )
    )

    it.effect.each<readonly [what: string, contents: Record<string, string>, says: RegExp]>([
      [
        "the key of another certificate",
        { "node.key": fixture("node-b.key") },
        /the private key that matches the certificate/
      ],
      ["an empty file", { "ca.pem": "" }, /expected a file that contains certificates/],
      [
        "half a chain",
        { ...nodeFiles("chained"), "node.pem": chained.slice(0, -99) },
        /is cut off in the middle of a PEM block/
      ],
      ["an expired certificate", nodeFiles("expired"), /has expired \("CN=expired"/],
      ["a certificate that is not valid yet", nodeFiles("future", "root"), /not valid yet \("CN=future"/]
    ])("are logged once if they contain %s, and the last good ones stay in use", ([, contents, says]) =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          const { address, folder, transport } = yield* started()
          write(folder, contents)
          yield* passSeconds(20)
          assert.deepStrictEqual(yield* namesAt(address, transport), ["a.test", "localhost"])
          assert.lengthOf(lines, 1)
          assert.match(
            lines[0] ?? "",
            /tls: still using the last good files, because the new ones cannot be used: [^\n]*$/
          )
          assert.match(lines[0] ?? "", says)
          write(folder, nodeFiles("node-b"))
          yield* renewed
          assert.deepStrictEqual(yield* namesAt(address), ["b.test"])
        })
      )
    )
  })

  describe("the option tls of a program", () => {
    it.effect("is renewed by assigning to it, and unusable values leave the last good ones in use", () =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          const own = material("node-a")
          const transport = subject.make({ ...local, tls: own })
          const address = addressOf(yield* transport.listen(mtls))
          Object.assign(own, material("node-b"))
          yield* renewed
          assert.deepStrictEqual(yield* namesAt(address, transport), ["b.test"])
          for (const key of [Redacted.make("no key"), undefined]) {
            Object.assign(own, { key })
            yield* renewed
            assert.deepStrictEqual(yield* namesAt(address, transport), ["b.test"])
          }
          assert.lengthOf(lines, 2)
          for (const line of lines)
            assert.include(
              line,
              "still using the previous certificate, because the new one cannot be used: cannot use options.tls"
            )
        })
      )
    )
  })

  describe("a node's own certificate", () => {
    const root = material("chained", "root")
    it.effect.each<readonly [what: string, own: TlsMaterial, says: RegExp]>([
      ["has expired", material("expired"), /has expired \("CN=expired", on 2024-01-02/],
      ["is not valid yet", material("future", "root"), /not valid yet \("CN=future", from 2120-01-01/],
      ["is for servers only", material("server-only", "root"), /"CN=server-only", without clientAuth/],
      [
        "is of another authority",
        material("foreign"),
        /not issued by any of the root .*"CN=foreign", issued by "CN=other-ca"/
      ],
      ["lacks its intermediate", root, /not issued by any of the root .*"CN=chained", issued by "CN=middle"/],
      [
        "has an intermediate for a root",
        material("chained", "middle"),
        /not issued by any of the root .*"CN=middle", issued by "CN=root"/
      ]
    ])("is logged once when the node listens if it %s", ([, own, says]) =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          const transport = subject.make({ ...local, tls: own })
          const listener = yield* transport.listen(mtls)
          yield* TestClock.adjust("2 minutes")
          assert.lengthOf(lines, 1)
          assert.match(lines[0] ?? "", says)
          // TLS agrees.
          yield* reasonOf(Effect.flatMap(transport.dial(addressOf(listener), mtls), ({ receive }) => receive))
        })
      )
    )

    it.effect("is logged when the node joins if it was issued for another node", () =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          for (const name of ["a@a.test", "a@c.test"]) {
            yield* Cluster.make({ cluster: "test", node: name, security: "mtls" }).pipe(
              Effect.provideService(Discovery.Discovery, Discovery.empty),
              Effect.provideService(Transport, subject.make(node("node-a")))
            )
          }
          const warnings = lines.filter((line) => line.includes("peers will refuse"))
          assert.lengthOf(warnings, 1)
          assert.match(warnings[0] ?? "", /for a different host, .*DNS:a\.test.*not for a@c\.test/)
        })
      )
    )

    it.effect("is logged when it expires while the node runs", () =>
      withLog(
        Effect.fnUntraced(function* (lines) {
          yield* TestClock.setTime(Date.parse("2124-12-31T23:59:30Z"))
          yield* subject.make(node("node-a")).listen(mtls)
          assert.deepStrictEqual(lines, [])
          yield* TestClock.adjust("2 minutes")
          assert.lengthOf(lines, 1)
          assert.include(lines[0], "has expired")
        })
      )
    )

    it.live("is accepted if its intermediate is given in cert or in ca", () =>
      Effect.gen(function* () {
        for (const own of [
          { ...root, cert: chained },
          { ...root, ca: ["middle.pem", "root.pem"].map(fixture) }
        ]) {
          assert.deepStrictEqual(Sockets.certificateProblems(own, Date.now()), [])
          assert.strictEqual((yield* pair(subject, { ...local, tls: own }, mtls)).server.proof._tag, "Mtls")
        }
      })
    )
  })

  describe("a process with --tls-max-v1.2", () => {
    it.live.each([psk, mtls])("connects in $mode mode", (security) =>
      Effect.gen(function* () {
        const defaults = process.getBuiltinModule("node:tls")
        const { DEFAULT_MAX_VERSION } = defaults
        yield* Effect.addFinalizer(() => Effect.sync(() => Object.assign(defaults, { DEFAULT_MAX_VERSION })))
        Object.assign(defaults, { DEFAULT_MAX_VERSION: "TLSv1.2" })
        const { server } = yield* pair(subject, node("node-a"), { ...security, psks: [...security.psks] })
        assert.notStrictEqual(server.proof._tag, "Plain")
      })
    )
  })
}
