/** What can happen to a server or a client in one step, with the calls that are made around it. */
import { setTimeout as sleep } from "node:timers/promises"
import { dynamicNamespaces, makeCall } from "./calls.ts"
import type { Fixture, Host, Node } from "./fixture.ts"

type Event = (fixture: Fixture, host: Host) => Promise<unknown>

/** Makes a call on this server, and one on any server at the same moment. */
export const callAround = (fixture: Fixture, host: Host, place: string) => {
  makeCall(fixture, host, place)
  makeCall(fixture, fixture.pick(fixture.running) ?? host, `beside ${host.name} ${place}`)
}

const around = async (fixture: Fixture, host: Host, what: string, action: () => Promise<unknown>) => {
  callAround(fixture, host, `before ${what}`)
  const done = action()
  callAround(fixture, host, `during ${what}`)
  await done
  callAround(fixture, host, `after ${what}`)
}

const close: Event = (fixture, host) => around(fixture, host, "io.close()", () => fixture.close(host))
const leave: Event = (fixture, host) => around(fixture, host, "leave()", () => fixture.leave(host.node))

export const start = async (fixture: Fixture, node: Node) => {
  const host = fixture.serve(node)
  await Promise.all([
    fixture.settle().then(() => (host.isNew = false)),
    around(fixture, host, "its first clients", () => Promise.all([1, 2, 3, 4].map(() => fixture.connect(host))))
  ])
}

const kill: Event = async (fixture, host) => {
  const wires = await fixture.wiresOf(host.node)
  fixture.trouble = { kind: "crash", nodes: [host.node] }
  await around(fixture, host, "its crash", () => {
    host.node.proxy.close()
    for (const wire of wires) wire.reset()
    return Promise.all([fixture.leave(host.node), fixture.close(host)])
  })
}

const shutDown: Event = (fixture, host) => close(fixture, host).then(() => leave(fixture, host))

const runScript = async (fixture: Fixture, awaitsReplies: boolean) => {
  const copy = await fixture.libraries.loadCopy?.()
  const script = fixture.serve(await fixture.join("script@127.0.0.1"), false, copy?.createAdapter)
  const { length } = fixture.pending
  makeCall(fixture, script, "in a script", { method: "serverSideEmitWithAck", replyTime: "after the event" })
  makeCall(fixture, script, "in a script")
  if (awaitsReplies) await Promise.all(fixture.pending.slice(length, length + 1))
  await leave(fixture, script)
}

/** The events after which there is one server less. */
export const endings: Record<string, Event> = {
  "closes and leaves": shutDown,
  "leaves without closing": (fixture, host) =>
    leave(fixture, host)
      .then(() => fixture.settle())
      .then(() => fixture.close(host)),
  "is killed": kill
}

export const serverEvents: Record<string, Event> = {
  "is joined by another": async (fixture) => start(fixture, await fixture.join()),
  "restarts under its name": async (fixture, host) => {
    await fixture.pick([shutDown, kill])(fixture, host)
    await start(fixture, await fixture.join(host.node.cluster.self.name))
  },
  "creates a second Server": (fixture, host) => close(fixture, host).then(() => start(fixture, host.node)),
  "sees a script run": (fixture) => runScript(fixture, fixture.chance(0.5)),
  "sees a script run twice": (fixture) => runScript(fixture, false).then(() => runScript(fixture, true)),
  "has a link reset": async (fixture, host) => {
    const other = fixture.pick(fixture.running.filter((each) => each !== host))
    if (other === undefined) return
    const [wire] = await fixture.wiresOf(host.node, other.node)
    fixture.trouble = { kind: "reset", nodes: [host.node, other.node] }
    await around(fixture, host, "a reset", async () => wire?.reset())
    await fixture.settle()
    fixture.trouble.isOver = true
  },
  // The servers share a process, so a paused one is a server that makes no calls, and whose links stand still.
  "is paused": async (fixture, host) => {
    const wires = await fixture.wiresOf(host.node)
    const kind = fixture.pick(["short pause", "long pause"] as const)
    const pause = sleep(kind === "long pause" ? 1_200 : 100)
    fixture.trouble = { kind, nodes: [host.node] }
    for (const wire of wires) wire.held = pause
    for (const other of fixture.running) callAround(fixture, other, "during a pause")
    await pause
    fixture.trouble.isOver = true
  }
}

const empty = (fixture: Fixture, host: Host, namespace: string) =>
  Promise.all(
    fixture.removable
      .filter((each) => each.host === host && each.namespace === namespace)
      .map((each) => fixture.disconnect(each))
  )

export const clientEvents: Record<string, Event> = {
  "gains a client": (fixture, host) => around(fixture, host, "a connection", () => fixture.connect(host)),
  "loses a client": async (fixture, host) => {
    const client = fixture.pick(fixture.removable.filter((each) => each.host === host))
    if (client !== undefined) await around(fixture, host, "a disconnection", () => fixture.disconnect(client))
  },
  "has a client that reloads": async (fixture, host) => {
    const namespace = fixture.pick(dynamicNamespaces)
    await fixture.connect(host, namespace)
    await empty(fixture, host, namespace)
    await around(fixture, host, "a reload", () => fixture.connect(host, namespace))
  },
  "has a client in a middleware while the namespace empties": async (fixture, host) => {
    const namespace = fixture.pick(dynamicNamespaces)
    await fixture.connect(host, namespace, async () => {
      await fixture.connect(
        host,
        namespace,
        fixture.chance(0.5) ? () => Promise.reject(new Error("no login")) : undefined
      )
      await empty(fixture, host, namespace)
    })
    if (fixture.chance(0.5)) await fixture.connect(host, namespace)
  }
}
