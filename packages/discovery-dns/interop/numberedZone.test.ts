import { node } from "@gc/harness/Child"
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { describe, expect, it } from "vitest"

const setUp = `
  ip link add lan0 index 53 type veth peer name lan1
  for name in lo lan0 lan1; do ip link set $name up; done
  ip address add fe80::53/64 dev lan0 nodad
  until ip link show lan0 | grep -q "state UP"; do :; done
  exec "$@"`

describe("a name server whose zone is a number", () => {
  it("is reached over UDP and TCP, and keeps its spelling", async ({ signal }) => {
    const program = node(new URL("numberedZone.ts", import.meta.url))
    const { stdout } = await promisify(execFile)("unshare", ["--net", "sh", "-ec", setUp, "sh", ...program], { signal })
    expect(JSON.parse(stdout)).toEqual({
      records: ["10.0.0.1"],
      server: expect.stringContaining("[fe80::53%53]"),
      transports: ["udp", "tcp"]
    })
  })
})
