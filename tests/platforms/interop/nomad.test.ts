import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { makeMachines, type Machine } from "@gc/harness/machines"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { globSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { cookie, copyFiles } from "./support/nodes.ts"
import { fileOf } from "./support/page.ts"

const address = "10.20.0.11"

/** The configuration of Nomad. It disables requests to HashiCorp and to the metadata services of clouds. */
const nomadConfiguration = (data: string) => `
disable_update_check = true
data_dir = "${data}"
bind_addr = "${address}"
server {
  enabled = true
  bootstrap_expect = 1
}
client {
  enabled = true
  network_interface = "eth0"
  options = { "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean,cni,bridge" }
}
plugin "raw_exec" {
  config {
    enabled = true
  }
}
`

/** Runs a command on the machine, and returns its output. */
const run = Effect.fnUntraced(function* (machine: Machine, ...command: ReadonlyArray<string>) {
  const env = { NOMAD_ADDR: `http://${address}:4646` }
  const { ended } = yield* machine.start(command, { env })
  const { code, stderr, stdout } = yield* ended
  if (code !== 0) return yield* Effect.die(new Error(`${command.join(" ")}\n${stdout}${stderr}`))
  return stdout
})

/** Repeats an effect until its result satisfies the condition. */
const untilHolds = <A, R>(
  effect: Effect.Effect<A, never, R>,
  holds: (result: A) => boolean
): Effect.Effect<A, never, R> =>
  Effect.flatMap(Effect.exit(effect), (exit) =>
    exit._tag === "Success" && holds(exit.value)
      ? Effect.succeed(exit.value)
      : Effect.andThen(Effect.sleep("200 millis"), untilHolds(effect, holds))
  )

interface Allocation {
  readonly ID: string
  readonly ClientStatus: string
}

/** The address and port that Nomad assigned to an allocation. */
interface AllocatedPort {
  readonly AllocatedResources: {
    readonly Shared: { readonly Ports: ReadonlyArray<{ readonly Value: number; readonly HostIP: string }> }
  }
}

describe("Nomad and Consul", () => {
  it.live("form a cluster of the allocations of the job", () =>
    Effect.gen(function* () {
      const network = yield* makeMachines("10.20.0.2/24")
      const machine = yield* network.machine([`${address}/24`])
      const at = yield* copyFiles("main.ts")
      const files = yield* folder
      const write = (name: string, text: string) => {
        writeFileSync(join(files, name), text)
        return join(files, name)
      }

      const quiet = write("quiet.hcl", "disable_update_check = true")
      const documented = write("consul.hcl", fileOf("consul.hcl"))
      const own = ["-bind", address, "-config-file", quiet, "-config-file", documented]
      yield* machine.start(["consul", "agent", "-dev", ...own])
      yield* untilHolds(run(machine, "consul", "members"), (output) => output.includes("alive"))
      const data = join(files, "data")
      // Its tasks outlive Nomad, but not the process namespace.
      const inNamespace = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"]
      yield* machine.start([...inNamespace, "nomad", "agent", "-config", write("nomad.hcl", nomadConfiguration(data))])
      yield* untilHolds(run(machine, "nomad", "node", "status"), (output) => output.includes("ready"))

      const [executable = "", ...args] = node(join(at, "main.ts"))
      const job = fileOf("orders.nomad.hcl")
        // Run processes instead of containers.
        .replace('"docker"', '"raw_exec"')
        .replace(/config \{.*?\n {6}\}/s, `config {\n command = "${executable}"\n args = ${JSON.stringify(args)}\n }`)
        // This Nomad requires a newer Consul than conda-forge has, so the services are registered below.
        .replace('"consul"', '"nomad"')
      // The template has to pass on the list of a rotation with its quotes, or the nodes warn about their cookie.
      const list = JSON.stringify([{ label: "k1", cookie }])
      yield* run(machine, "nomad", "var", "put", "nomad/jobs/orders", `cookie=${list}`)
      yield* run(machine, "nomad", "job", "run", "-detach", write("orders.nomad.hcl", job))
      const allocations = yield* untilHolds(
        Effect.map(run(machine, "nomad", "alloc", "status", "-json"), (text) => JSON.parse(text) as Array<Allocation>),
        (all) => all.length === 3 && all.every(({ ClientStatus }) => ClientStatus === "running")
      )
      const register = (name: string, id: string, host: string, port: number) =>
        run(machine, "consul", "services", "register", "-name", name, "-id", id, "-address", host, "-port", `${port}`)
      for (const { ID } of allocations) {
        const { AllocatedResources } = JSON.parse(
          yield* run(machine, "nomad", "alloc", "status", "-json", ID)
        ) as AllocatedPort
        const [port] = AllocatedResources.Shared.Ports
        yield* register("orders-gc", ID, port?.HostIP ?? "", port?.Value ?? 0)
      }
      const logs = Effect.sync(() =>
        globSync(join(data, "alloc/*/alloc/logs/web.std*")).map((file) => readFileSync(file, "utf8"))
      )
      const up = yield* untilHolds(logs, (all) => (all.join("\n").match(/ is up/g)?.length ?? 0) >= 6)
      assert.include(up.join(), `@${address} is up`)
      assert.notInclude(up.join(), "cookie")

      // These records do not fit in a datagram.
      for (let each = 0; each < 30; each++) yield* register("many", `many${each}`, "10.20.0.99", 10_000 + each)
      const count = fileURLToPath(new URL("support/count.ts", import.meta.url))
      assert.strictEqual(yield* run(machine, ...node(count, `${address}:8600`, "many.service.consul.")), "30\n")
    })
  )
})
