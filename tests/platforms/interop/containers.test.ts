import { assert, describe, it } from "@effect/vitest"
import { makeMachines, type Machine } from "@gc/harness/machines"
import type { Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { execFileSync } from "node:child_process"
import { dirname, join } from "node:path"
import { parse as parseToml } from "smol-toml"
import { parseAllDocuments, parse as parseYaml } from "yaml"
import { cookie, copyFiles, untilAllMeet, membersOf, program } from "./support/nodes.ts"
import { fileOf, variablesOf } from "./support/page.ts"

type Environment = Readonly<Record<string, string>>

/** Reads the service `web` of a file with Docker Compose. */
const serviceOf = Effect.fnUntraced(function* (file: string) {
  const cwd = yield* copyFiles(file)
  const env = { PATH: process.env["PATH"], GC_COOKIE: cookie }
  const read = execFileSync("docker-compose", ["-f", join(cwd, file), "config", "--format", "json"], { env })
  const { services } = JSON.parse(read.toString()) as {
    readonly services: {
      readonly web: {
        readonly init?: boolean
        readonly environment: Environment
        readonly deploy: { replicas: number }
      }
    }
  }
  return services.web
})

/** Starts the program of the page on each machine. */
const startAll = Effect.fnUntraced(function* (machines: ReadonlyArray<Machine>, env: Environment) {
  const command = yield* program
  return yield* Effect.forEach(machines, (machine) => machine.start(command, { env }))
})

/** Returns the hosts in the names of the members that a node has found. These are the addresses that they advertise. */
const hostsOf = (node: Started): ReadonlyArray<string> =>
  [...membersOf(node)].map((name) => name.slice(name.indexOf("@") + 1)).toSorted()

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index + 11)

describe("Docker Compose", () => {
  it.live.each(["compose.yaml", "stack.yaml"])(
    "finds an init in %s, so that a starting node receives SIGTERM",
    (file) => Effect.map(serviceOf(file), ({ init }) => assert.isTrue(init))
  )

  it.live("forms a cluster of its containers, and of another one after scaling", () =>
    Effect.gen(function* () {
      const { deploy, environment } = yield* serviceOf("compose.yaml")
      const network = yield* makeMachines("172.20.0.2/16")
      const machineAt = (host: number) => network.machine([`172.20.0.${host}/16`])
      const addresses = numbers(deploy.replicas + 1).map((host) => `172.20.0.${host}`)
      yield* network.answer({ web: addresses.slice(0, -1) })
      const nodes = yield* startAll(yield* Effect.forEach(numbers(deploy.replicas), machineAt), environment)
      yield* untilAllMeet(nodes)
      yield* network.answer({ web: addresses })
      yield* untilAllMeet([...nodes, ...(yield* startAll([yield* machineAt(11 + deploy.replicas)], environment))])
    })
  )
})

describe("Docker Swarm", () => {
  it.live("forms a cluster of its tasks, which advertise the shared network", () =>
    Effect.gen(function* () {
      const { deploy, environment } = yield* serviceOf("stack.yaml")
      const network = yield* makeMachines("10.20.0.2/24")
      const machines = yield* Effect.forEach(numbers(deploy.replicas), (host) =>
        network.machine([`10.20.0.${host}/24`], ["172.18.0.3/16"])
      )
      const addresses = numbers(deploy.replicas).map((host) => `10.20.0.${host}`)
      yield* network.answer({ web: ["10.20.0.5"], "tasks.web": addresses })
      const command = yield* program
      // The user and the secret are those of the file.
      const secret = [
        "mount -t tmpfs none /run",
        "mkdir /run/secrets",
        `echo ${cookie} > ${environment["GC_COOKIE_FILE"]}`,
        `chown 1000:1000 ${environment["GC_COOKIE_FILE"]}`,
        `chmod 0400 ${environment["GC_COOKIE_FILE"]}`,
        'exec setpriv --reuid 1000 --regid 1000 --clear-groups "$@"'
      ].join(" && ")
      const nodes = yield* Effect.forEach(machines, (machine) =>
        machine.start(["sh", "-c", secret, "sh", ...command], { env: environment })
      )
      yield* untilAllMeet(nodes)
      for (const node of nodes) for (const host of hostsOf(node)) assert.include(addresses, host)
    })
  )
})

interface Deployment {
  readonly spec: {
    readonly replicas: number
    readonly template: {
      readonly spec: {
        readonly containers: ReadonlyArray<{
          readonly env: ReadonlyArray<{ readonly name: string; readonly value?: string }>
        }>
      }
    }
  }
}

describe("Kubernetes", () => {
  it.live("forms a cluster of the pods of a headless Service, with its short name", () =>
    Effect.gen(function* () {
      const [service, deployment] = parseAllDocuments(fileOf("kubernetes.yaml")).map((each) => each.toJS() as unknown)
      const { name } = (service as { readonly metadata: { readonly name: string } }).metadata
      const { replicas, template } = (deployment as Deployment).spec
      const [container] = template.spec.containers
      const environment = Object.fromEntries((container?.env ?? []).map((each) => [each.name, each.value ?? cookie]))
      const search = "search default.svc.cluster.local svc.cluster.local cluster.local"
      const network = yield* makeMachines("10.96.0.10/12", {
        etc: { "resolv.conf": `nameserver 10.96.0.10\n${search}\noptions ndots:5\n` }
      })
      const addresses = numbers(replicas).map((host) => `10.96.1.${host}`)
      yield* network.answer({ [`${name}.default.svc.cluster.local`]: addresses })
      const machines = yield* Effect.forEach(addresses, (address) => network.machine([`${address}/12`]))
      yield* untilAllMeet(yield* startAll(machines, environment))
    })
  )
})

describe("Fly.io", () => {
  it.live("forms a cluster of the started Machines, with IPv6 only", () =>
    Effect.gen(function* () {
      const file = parseToml(fileOf("fly.toml")) as { readonly app: string; readonly env: Environment }
      const network = yield* makeMachines("fdaa:0:18::3/48")
      const addresses = numbers(3).map((host) => `fdaa:0:18:a7b:7d:f066:b83b:${host}`)
      // Machines cannot reach each other at these addresses, and the IPv4 address is the same on all of them.
      const machines = yield* Effect.forEach(addresses, (address, index) =>
        network.machine([`${address}/48`], ["172.19.0.2/29", `2604:1380:0:1::${index + 1}/127`])
      )
      yield* network.answer({ [`${file.app}.internal`]: addresses })
      const nodes = yield* startAll(machines, { ...file.env, GC_COOKIE: cookie })
      yield* untilAllMeet(nodes)
      for (const node of nodes) {
        for (const host of hostsOf(node)) assert.match(host, /^\[?fdaa:/)
      }
    })
  )
})

interface Blueprint {
  readonly services: readonly [
    {
      readonly numInstances: number
      readonly startCommand: string
      readonly envVars: ReadonlyArray<{ readonly key: string; readonly value?: string }>
    }
  ]
}

describe("Render", () => {
  it.live("forms a cluster of the instances behind the discovery hostname, which the start command passes on", () =>
    Effect.gen(function* () {
      const [{ envVars, numInstances, startCommand }] = (parseYaml(fileOf("render.yaml")) as Blueprint).services
      const network = yield* makeMachines("10.210.0.2/24", {
        etc: { "resolv.conf": "nameserver 10.210.0.2\nsearch team.svc.cluster.local\n" }
      })
      const addresses = numbers(numInstances).map((host) => `10.210.0.${host}`)
      yield* network.answer({ "orders-discovery.team.svc.cluster.local": addresses })
      const cwd = yield* copyFiles("main.ts")
      const env = {
        ...Object.fromEntries(envVars.map(({ key, value }) => [key, value ?? cookie])),
        PATH: `${dirname(process.execPath)}:${process.env["PATH"]}`,
        RENDER_DISCOVERY_SERVICE: "orders-discovery"
      }
      const machines = yield* Effect.forEach(addresses, (address) => network.machine([`${address}/24`]))
      yield* untilAllMeet(yield* Effect.forEach(machines, (one) => one.start(["sh", "-c", startCommand], { cwd, env })))
    })
  )
})

describe("Railway", () => {
  it.live("forms a cluster of the replicas, on a private network that only has IPv6", () =>
    Effect.gen(function* () {
      const network = yield* makeMachines("fd12::10/16")
      const addresses = numbers(3).map((host) => `fd12:0:8::${host}`)
      // The replicas cannot reach each other at their IPv4 addresses.
      const machines = yield* Effect.forEach(addresses, (address, index) =>
        network.machine([`${address}/16`], [`10.250.${index}.2/24`])
      )
      yield* network.answer({ "orders.railway.internal": addresses })
      yield* untilAllMeet(yield* startAll(machines, { ...variablesOf("Railway"), GC_COOKIE: cookie }))
    })
  )
})

interface Template {
  readonly Resources: {
    readonly Namespace: { readonly Properties: { readonly Name: string } }
    readonly Discovery: {
      readonly Properties: { readonly Name: string; readonly DnsConfig: { readonly RoutingPolicy: string } }
    }
    readonly Task: {
      readonly Properties: {
        readonly ContainerDefinitions: ReadonlyArray<{
          readonly Environment: ReadonlyArray<{ readonly Name: string; readonly Value: string }>
        }>
      }
    }
  }
}

describe("AWS ECS", () => {
  it.live.each([
    ["MULTIVALUE", 8],
    ["WEIGHTED", 1]
  ] as const)(
    "forms a cluster of ten tasks with the routing policy %s, which returns %i of them at a time",
    ([, count]) =>
      Effect.gen(function* () {
        const { Resources } = parseYaml(fileOf("ecs.yaml"), { logLevel: "error" }) as Template
        const environment = Object.fromEntries(
          (Resources.Task.Properties.ContainerDefinitions[0]?.Environment ?? []).map(({ Name, Value }) => [Name, Value])
        )
        const network = yield* makeMachines("10.0.0.2/24")
        const name = `${Resources.Discovery.Properties.Name}.${Resources.Namespace.Properties.Name}`
        const addresses = numbers(10).map((host) => `10.0.0.${host}`)
        const answerSome = Effect.suspend(() => {
          const first = Math.floor(Math.random() * addresses.length)
          return network.answer({ [name]: [...addresses, ...addresses].slice(first, first + count) })
        })
        yield* answerSome
        yield* Effect.forkScoped(Effect.forever(Effect.andThen(Effect.sleep("300 millis"), answerSome)))
        const machines = yield* Effect.forEach(numbers(10), (host) => network.machine([`10.0.0.${host}/24`]))
        const nodes = yield* startAll(machines, { ...environment, GC_COOKIE: cookie })
        yield* untilAllMeet(nodes)
        // No node is removed because a response does not include it.
        yield* Effect.sleep("10 seconds")
        for (const { child } of nodes) assert.notMatch(child.stdout + child.stderr, / is down| has left/)
      })
  )
})
