import type { SimNode } from "../node.ts"
import type { Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"

const line = { bitsPerSecond: 64_000, maxWait: 500 }

/** The time for which a node broadcasts, and the interval between broadcasts, in milliseconds. */
const [duration, interval] = [60_000, 500]

/** Sends a message to every member that a node has a link to, as the shell does. */
const broadcast = (node: SimNode, bytes: Uint8Array): void => {
  const links = [...node.state.current.values()].filter(({ hasMeta }) => hasMeta)
  for (const { id } of links) {
    const end = node.ends.get(id)
    if (end?.open === true) node.surroundings.streams.send(end, { _tag: "Data", id: 0, more: false, bytes })
  }
  node.ask({ _tag: "Wake", activity: links.map(({ heardAt, id }) => ({ link: id, heardAt, sentAt: node.clock })) })
}

/** Broadcasts four fifths of what the line can carry, which exceeds it with the headers. Returns the offered bytes. */
const saturate = ({ size, world }: Run, node: SimNode): number => {
  const bytes = new Uint8Array(Math.round((0.8 * line.bitsPerSecond * interval) / 8_000 / (size - 1)))
  world.network.limit(node.host, line)
  for (let passed = 0; passed < duration; passed += interval) {
    broadcast(node, bytes)
    world.runFor(interval)
  }
  return (duration / interval) * (size - 1) * bytes.length
}

const plan: Scenario["plan"] = { short: { 20: 2 }, default: { 10: 5, 20: 5 }, long: { 10: 30, 20: 30 } }

const fullLine: Scenario = {
  name: "full-line",
  title: "a node broadcasts more than its line of 64 kbit/s carries, for a minute: most of it arrives in that time",
  measurements: () => [
    { name: "% not delivered", p50: 35 },
    { name: "handshakes", p50: 20 },
    { name: "Unreachable", shown: "total" },
    { name: "Down", shown: "total" }
  ],
  plan,
  run: (run) => {
    run.form()
    const [host] = run.pick(1)
    if (host?.node === undefined) return
    run.now(() => undefined)
    const { handshakes } = run.world
    const offered = saturate(run, host.node)
    run.measure("% not delivered", 100 * (1 - run.world.streams.delivered / offered))
    run.measure("handshakes", run.world.handshakes - handshakes)
    run.countFalse("Unreachable", "Unreachable")
    run.countFalse("Down", "Down")
    // The line stays full until the sockets have sent what they hold.
    run.world.runFor(duration / 2)
    run.quiet()
  }
}

/** Fills the line of one host, and returns that host and another one. */
const fill = (run: Run): readonly [sender: Host, receiver: Host] => {
  run.form()
  const [sender, receiver] = run.pick(2) as readonly [Host, Host]
  saturate(run, sender.node as SimNode)
  return [sender, receiver]
}

const death = (who: "sender" | "receiver"): Scenario => ({
  name: `full-line-${who}-dies`,
  title: `the same, and then the ${who} dies silently: time until Down`,
  measurements: () => [
    { name: "Down", p99: 6_600 + line.maxWait },
    ...(who === "receiver" ? [{ name: "Down by the sender", max: 30_000 }] : [])
  ],
  plan,
  run: (run) => {
    const [sender, receiver] = fill(run)
    const victim = who === "sender" ? sender : receiver
    run.now(() => {
      run.world.network.blackhole(victim.index)
      run.world.kill(victim)
    })
    run.world.runFor(duration)
    for (const { at, reporter, subject, tag } of run.events) {
      if (tag === "Down" && subject === victim.index)
        run.measure(reporter === sender.index ? "Down by the sender" : "Down", at - run.since)
    }
    run.quiet()
  }
})

const forgotten: Scenario = {
  name: "full-line-forgotten",
  title: "the same, and then a firewall forgets the sender's connections: time until all links are back",
  measurements: () => [{ name: "links back", max: 30_000 }],
  plan,
  run: (run) => {
    const [{ node }] = fill(run)
    run.now(() => {
      for (const end of node?.openEnds() ?? []) end.dark = end.other.dark = true
    })
    run.measure("links back", run.quiet())
  }
}

export const lines: ReadonlyArray<Scenario> = [fullLine, death("sender"), death("receiver"), forgotten]
