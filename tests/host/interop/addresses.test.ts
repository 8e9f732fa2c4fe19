import { Child, node } from "@gc/harness/Child"
import { assert, it } from "vitest"

/** Each set-up has the interface with its index. `before` and `after` are commands of `ip`, which run around the nodes' start. */
const setUps = [
  // The real address comes late, or is replaced.
  { host: "eth0", after: ["addr add 10.77.0.1/24 dev eth0"], warns: "10.77.0.1" },
  {
    host: "eth1",
    before: ["addr add 10.77.1.1/24 dev eth1"],
    after: ["addr del 10.77.1.1/24 dev eth1", "addr add 10.77.1.2/24 dev eth1"],
    warns: "10.77.1.2"
  },
  {
    host: "10.77.2.0/24",
    before: ["addr add 10.77.2.1/24 dev eth2"],
    after: ["addr del 10.77.2.1/24 dev eth2", "addr add 10.77.2.2/24 dev eth2"],
    warns: "10.77.2.2"
  },
  // A restart would choose the same link-local address.
  {
    host: "eth3",
    before: [
      "addr add 169.254.3.1/24 dev eth3",
      "addr add fd00:3::1/64 dev eth3",
      "route add default dev eth3 src 169.254.3.1"
    ]
  },
  { host: "lo", before: ["addr add 169.254.4.1/32 dev lo"] },
  {
    host: "br5",
    before: [
      "link add br5 type bridge",
      "link set eth5 master br5",
      "link set br5 up",
      "addr add 169.254.5.1/24 dev br5",
      "addr add 10.77.5.1/24 dev br5"
    ]
  },
  // A restart would choose another address, but not a better one.
  { host: "eth6", before: ["addr add fd00:6::1/64 dev eth6"], after: ["addr add 10.77.6.1/24 dev eth6"] },
  { host: "eth7", after: ["addr add 169.254.7.1/24 dev eth7"] },
  { host: "eth8", before: ["addr add 10.77.8.1/24 dev eth8"], after: ["addr del 10.77.8.1/24 dev eth8"] },
  // The user has chosen the address.
  {
    host: "10.77.9.1",
    before: ["addr add 10.77.9.1/24 dev eth9"],
    after: ["addr del 10.77.9.1/24 dev eth9", "addr add 10.77.9.2/24 dev eth9"]
  }
]

it(
  "a node of either API warns once if a restart would choose a better address for its host",
  { timeout: 150_000 },
  async () => {
    const program = node(new URL("support/changingAddresses.ts", import.meta.url))
    // Without its own /sys, the namespace doesn't show which interface is a bridge.
    const isolated = ["unshare", "--net", "--mount", "sh", "-c", 'mount -t sysfs sysfs /sys && exec "$0" "$@"']
    const { code, stderr, stdout } = await new Child([...isolated, ...program, JSON.stringify(setUps)]).endWithin(
      140_000
    )
    assert.strictEqual(code, 0, stderr)
    for (const [index, { host, warns }] of setUps.entries()) {
      const named = JSON.parse(stdout)[index].map((log) => log.map((line) => /now stands for (\S+),/.exec(line)[1]))
      assert.deepStrictEqual(named, warns ? [[warns], [warns]] : [[], []], host)
    }
  }
)
