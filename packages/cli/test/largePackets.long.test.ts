import { Reason } from "@gc/core/unstable/Errors"
import { chmodSync } from "node:fs"
import { assert, beforeEach, describe, it } from "vitest"
import type { Finding } from "../src/internal/doctor/finding.ts"
import { Machines, unavailable, within } from "./doctor/namespaces.ts"
import { Place } from "./support/program.ts"

beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable))

describe.concurrent("a path that drops packets above 1,300 bytes", () => {
  it.for([
    ["towards the node that dials", 0],
    ["towards the other node", 1]
  ] as const)(
    "is reported by doctor and in the log if it drops them %s",
    { timeout: 120_000 },
    async ([, side], { expect, onTestFinished }) => {
      const place = await Place.make()
      const machines = new Machines(place.folder)
      onTestFinished(async () => {
        await machines.close()
        await place.close()
      })
      within(machines.names[side], "iptables", "-A", "INPUT", "-m", "length", "--length", "1301:65535", "-j", "DROP")
      const start = (index: 0 | 1) => {
        const host = `10.214.0.${index + 1}`
        const file = place.write(`${index}.json`, {
          cluster: "orders",
          node: `n@${host}`,
          cookie: `hex:${"5a".repeat(32)}`,
          metadata: { large: "x".repeat(2_500) },
          transport: { tcp: { host, port: 4370 } },
          discovery: { static: { nodes: ["10.214.0.2:4370"] } }
        })
        chmodSync(file, 0o600)
        return machines.start(machines.names[index], ["start", "--config", file, "--json"])
      }
      const other = start(1)
      await other.event("started", "n@10.214.0.2")
      const node = start(0)
      await node.event("started", "n@10.214.0.1")

      const { code, stdout } = await machines.run(machines.names[0], [
        "doctor",
        "--config",
        "0.json",
        "--for",
        "1s",
        "--json"
      ])
      const findings = stdout
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line) as Finding)
      const peer = findings.find(({ step }) => step === "peer")
      assert.deepStrictEqual([code, peer?.status], [1, "failed"])
      assert.match(`${peer?.detail}; ${peer?.remedy}`, /drops large ones.*MTU/)
      await expect
        .poll(() => node.stderr + other.stderr, { timeout: 60_000 })
        .toContain(Reason.sentence("large_packets_lost"))
    }
  )
})
