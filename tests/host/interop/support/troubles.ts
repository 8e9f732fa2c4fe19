/** The rows of the table. Each one starts the app and a trouble, which then lasts for a while. */
import { Child } from "@gc/harness/Child"
import { isFull } from "@gc/harness/size"
import { closeSync, constants, openSync, writeSync } from "node:fs"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { type Api, failures, hang, type Machine, shell, strangers } from "./machine.ts"

export interface Trouble {
  readonly name: string
  /** The rows that have found a fault also run at the brief size. */
  readonly hasFoundFault?: boolean
  readonly only?: Api
  /** What the log has to say. The trouble lasts until it does. */
  readonly logs?: RegExp
  /** The promise doesn't cover the time that members' messages take, or the failures of an app that has no descriptors. */
  readonly excuses?: "stretch" | "failed"
  /** May return a function that ends the trouble before the app has to exit. */
  readonly run: (machine: Machine) => Promise<(() => unknown) | void>
}

const deadNames = [1, 2, 3, 4, 5].map((index) => `web-${index}`)
const manyHosts = (count: number) =>
  Array.from({ length: count }, (_, index) => `127.0.${2 + Math.floor(index / 250)}.${1 + (index % 250)}`)

const discoveriesAt = (hosts: ReadonlyArray<string>, port: number) => ({
  redis: { url: `redis://${hosts.at(0)}:${port}` },
  postgres: { url: `postgres://owner@${hosts.at(-1)}:${port}/postgres` },
  epmd: { register: false, hosts, port }
})

const names: ReadonlyArray<Trouble> = [
  ...(["tcp", "ws"] as const).flatMap((transport) =>
    [true, false].map((isFromStart): Trouble => ({
      name: `five of six listed names time out ${isFromStart ? "from the start" : "later"}, with ${transport}`,
      hasFoundFault: transport === "tcp" && isFromStart,
      ...(isFromStart && { logs: transport === "tcp" ? /host name has timed out/ : /name server[^]*from DNS/ }),
      run: async (machine) => {
        // The peer lists nobody, so it is the app that has to connect.
        const peerAt = (host: string, role = "") =>
          machine.peers(
            { transport: { [transport]: { host, port: 4371 } }, discovery: { static: { nodes: [] } } },
            { role }
          )
        machine.zone.set("good.internal", "127.0.0.2")
        let peer = await peerAt("127.0.0.2")
        const restartAt = async (host: string) => {
          const [spare] = await Promise.all([peerAt(host, "spare"), sleep(6_000)])
          await peer.kill()
          await machine.until("it had lost its member", ({ members }) => members === 0)
          machine.zone.set("good.internal", host)
          peer = spare
          peer.type("join")
        }
        if (!isFromStart) for (const name of deadNames) machine.zone.set(`${name}.internal`, "127.0.0.9")
        const nodes = [...deadNames, "good"].map((name) => `${transport}://${name}:4371`)
        await machine.start({ transport: { [transport]: { host: "127.0.0.1" } }, discovery: { static: { nodes } } })
        await machine.timeMember("found the peer", 15)
        for (const name of deadNames) machine.zone.delete(`${name}.internal`)
        await restartAt("127.0.0.2")
        // This is less than one lookup that times out.
        await machine.timeMember("reconnected", 9)
        if (!isFull) return
        await restartAt("127.0.0.3")
        await machine.timeMember("found its new address", 45)
      }
    }))
  ),
  {
    name: "the names of Redis, PostgreSQL and five epmd hosts time out",
    hasFoundFault: true,
    logs: /discovery redis/,
    run: (machine) => machine.start({ discovery: discoveriesAt(deadNames, 4371) })
  }
]

const servers = Object.entries(failures).flatMap(([how, fail]): ReadonlyArray<Trouble> => [
  {
    name: `300 listed peers ${how}`,
    hasFoundFault: how === "refuse",
    logs: /(cannot reach a peer[^]*?){10}/,
    run: async (machine) => {
      await fail(4371)
      await machine.start({ discovery: { static: { nodes: manyHosts(300).map((host) => `${host}:4371`) } } })
    }
  },
  {
    name: `Redis, PostgreSQL, DNS and 300 epmd hosts ${how}`,
    hasFoundFault: how === "stay silent",
    logs: /discovery epmd/,
    run: async (machine) => {
      await fail(4371)
      const dns = { domain: "web.internal", servers: [how === "refuse" ? "127.0.0.2" : "127.0.0.1"] }
      await machine.start({ discovery: { ...discoveriesAt(manyHosts(300), 4371), dns } })
    }
  }
])

const blocks = {
  "gc_nodes is locked": ["BEGIN; LOCK gc_nodes; SELECT pg_sleep(600)"],
  "commits wait for a standby": ["ALTER SYSTEM SET synchronous_standby_names = gone", "SELECT pg_reload_conf()"]
}

const pools = Object.entries(blocks).flatMap(([what, statements]) =>
  [true, false].map((multiplex): Trouble => ({
    name: `${what}, in a shared pool of three${multiplex ? " with multiplex" : ""}`,
    hasFoundFault: multiplex && what.includes("locked"),
    only: "effect",
    run: async (machine) => {
      const url = await machine.postgres()
      const psql = (...all: ReadonlyArray<string>) =>
        new Child(["psql", url, "-At", ...all.flatMap((each) => ["-c", each])])
      await machine.start({ discovery: { postgres: {} } }, { pool: { url, multiplex, maxConnections: 3 } })
      while ((await psql("SELECT name FROM gc_nodes").ended).stdout === "") await sleep(200)
      psql(...statements)
      const watch = psql()
      watch.type(
        "SELECT count(*) FROM pg_stat_activity WHERE wait_event IN ('relation', 'transactionid', 'SyncRep') \\watch 0.2"
      )
      await watch.matched(/^[1-9]/m)
      return () => {
        const most = Math.max(...watch.lines.map(Number))
        ;(most <= 2 ? machine.notes : machine.wrong).push(`${most} connections`)
      }
    }
  }))
)

const fixtures = fileURLToPath(new URL("../../../transports/test/fixtures", import.meta.url))
const tls = { certFile: "mount/node-a.pem", keyFile: "mount/node-a.key", caFile: "mount/ca.pem" }
const onMount = { dns: { domain: "db.internal", resolvConf: "mount/resolv.conf", lookupTimeout: "1 second" } }

const files = Object.entries({
  "the certificates of two transports": {
    security: "mtls",
    transport: { tcp: { host: "127.0.0.1", tls }, ws: { host: "127.0.0.1", port: 4371, tls } }
  },
  "the roots in caFile": { transport: { ws: { host: "127.0.0.1", caFile: tls.caFile } } },
  "the settings in resolvConf": { discovery: onMount },
  "the certificates for PostgreSQL": {
    discovery: {
      postgres: {
        url: `postgres://node@127.0.0.1/shop?sslrootcert=${tls.caFile}&sslcert=${tls.certFile}&sslkey=${tls.keyFile}`
      }
    }
  }
}).flatMap(([what, configuration]) =>
  ["hang", "vanish"].map((how): Trouble => ({
    name: `${what} ${how}`,
    hasFoundFault: how === "hang" && !what.includes("caFile"),
    logs: /last good files|discovery (dns|postgres)/,
    run: async (machine) => {
      shell(`cp -r "${fixtures}" mount; cp resolv.conf mount; chmod 600 mount/*`)
      await machine.start(configuration)
      if (how === "vanish") return void shell("rm -r mount")
      const device = hang("mount")
      return () => closeSync(device)
    }
  }))
)

const openPipe = () => {
  shell("mkfifo pipe")
  return { reader: openSync("pipe", constants.O_RDWR), writer: openSync("pipe", "w") }
}

const outputs = Object.entries({
  "a full disk": () => openSync("/dev/full", "w"),
  "a pipe without a reader": () => {
    const { reader, writer } = openPipe()
    closeSync(reader)
    return writer
  },
  "a full pipe": () => {
    const { writer } = openPipe()
    writeSync(writer, new Uint8Array(65_536))
    return writer
  }
}).map(([where, open]): Trouble => ({
  name: `warnings go to ${where}`,
  hasFoundFault: where === "a full disk",
  run: async (machine) => {
    await failures["stay silent"](4371)
    // These cause warnings at different times, because Node.js forgives the first write that fails.
    const dns = { domain: "web.internal", lookupTimeout: "2 seconds" }
    await machine.start({ discovery: { dns, epmd: { register: false, port: 4371 } } }, { output: open() })
    strangers(4370, "GET / HTTP/1.1\r\n\r\n")
  }
}))

const others: ReadonlyArray<Trouble> = [
  { name: "nothing is wrong", run: (machine) => machine.start() },
  {
    name: "a client leaks connections to the node's epmd",
    hasFoundFault: true,
    run: async (machine) => {
      await machine.start({ discovery: { epmd: {} } })
      strangers(4369)
    }
  },
  {
    name: "one epmd host works, after 300 that drop packets",
    run: async (machine) => {
      shell("iptables -w -A INPUT -d 127.0.2.0/23 -j DROP")
      await machine.peers({ discovery: { epmd: {} } })
      await machine.start({ discovery: { epmd: { register: false, hosts: [...manyHosts(300), "127.0.0.1"] } } })
      await machine.timeMember("found the peer", 60)
    }
  },
  ...["tcp", "ws"].flatMap((transport) =>
    ["psk", "plain"].map((security): Trouble => ({
      name: `strangers stay silent, send HTTP or have another cookie, with ${transport} and ${security}`,
      logs: /refused/,
      run: async (machine) => {
        const at = (port: number) => ({ security, transport: { [transport]: { host: "127.0.0.1", port } } })
        await machine.start(at(4370))
        for (const text of ["", "GET / HTTP/1.1\r\nHost: shop\r\n\r\n"]) strangers(4370, text)
        const discovery = { static: { nodes: [`${transport}://127.0.0.1:4370`] } }
        await machine.peers({ ...at(0), discovery }, { count: 12, cookie: `hex:${"6b".repeat(32)}` })
      }
    }))
  ),
  {
    name: "the app has no descriptors for 20 seconds",
    excuses: "failed",
    run: async (machine) => {
      await machine.start({ discovery: { static: { nodes: ["db:4371", "localhost:4371"] }, epmd: {} } })
      shell(`prlimit --pid ${machine.app.pid} --nofile=3:`)
      await machine.peers()
      await sleep(20_000)
      shell(`prlimit --pid ${machine.app.pid} --nofile=1024:`)
      await machine.timeMember("connected", 60)
    }
  },
  {
    name: "the network interface of gossip comes and goes",
    run: async (machine) => {
      await machine.start({ transport: { tcp: {} }, discovery: { gossip: {} } })
      const add =
        "ip link add lan type veth peer name far; ip addr add 10.77.0.1/24 dev lan; ip link set far up; ip link set lan up"
      setInterval(() => shell(`ip link del lan || { ${add}; }`), 3_000)
    }
  },
  {
    name: "30 peers join at once",
    run: async (machine) => {
      await machine.start()
      await machine.peers({}, { count: 30 })
      await machine.until("it had 30 members", ({ members }) => members === 30)
    }
  },
  {
    name: "two members with 40,000 presence entries flood a topic, and crash",
    excuses: "stretch",
    run: async (machine) => {
      await machine.start()
      const peers = await machine.peers({}, { count: 2, role: "busy" })
      await machine.until("the flood had arrived", ({ messages }) => messages > 200_000)
      await peers.kill()
    }
  }
]

export const troubles: ReadonlyArray<Trouble> = [...names, ...servers, ...pools, ...files, ...outputs, ...others]
