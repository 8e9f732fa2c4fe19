/** Whatever `send` has accepted arrives once and in order, or its loss is in a log and has a reason. */
import { setTimeout as sleep } from "node:timers/promises"
import { type Channel, drainTimeout } from "../app.ts"
import { plainest, type Step } from "../plan.ts"
import { type Choice, type Feature, type Held, type Run, type Scene, turns } from "../scene.ts"

/** One channel of one node, across all the times that it is opened. */
interface Place {
  readonly run: Run
  readonly name: string
  held?: Held<Channel>
  reader?: Held
  /** The numbers that have arrived from each sender, and those that each sender's `send` has accepted. */
  readonly arrived: Map<string, Array<number>>
  readonly accepted: Map<Run, Array<number>>
  /** Messages up to this number may have been waiting when the channel was closed, or had gone unread for too long. */
  closedAt: number
  /** Since when it has had no reader. After five seconds, its messages may be dropped. */
  unreadSince: number
  /** How many fibers were interrupted while reading. Each may have had one message in its hands. */
  interruptions: number
}

const padding = "x".repeat(1_000)

export const channels = (scene: Scene): Feature => {
  const places = new Map<string, Place>()
  /** The latest number from each sender. A loop can outlive its channel, so each opening has an order of its own. */
  const orders = new Map<Held, Map<string, number>>()
  const startedAt = performance.now()
  let lastNumber = 0

  const placeOf = (run: Run, name: string): Place => {
    const key = `${run.name} ${name}`
    const fresh = {
      run,
      name,
      arrived: new Map(),
      accepted: new Map(),
      closedAt: 0,
      unreadSince: startedAt,
      interruptions: 0
    }
    return places.get(key) ?? places.set(key, fresh).get(key)
  }

  const runningPlaces = (): Array<Place> => {
    const names = new Set([...places.values()].map(({ name }) => name))
    return scene.running.flatMap((run) => [...names].map((name) => placeOf(run, name)))
  }

  const opened = (place: Place, isOdd: boolean) =>
    (place.held ??= scene.open(place.run, `the channel ${place.name}`, () => place.run.channel(place.name, isOdd)))

  /** The channels whose `close()` has resolved. */
  const closed = new WeakSet<object>()

  const close = (place: Place, isTwice = false): Promise<unknown> => {
    const { held, reader } = place
    place.held = place.reader = undefined
    if (held === undefined) return Promise.resolve()
    if (isTwice) void held.close()
    const closing = held.close().then(() => {
      closed.add(held)
      place.closedAt = lastNumber
    })
    place.closedAt = Infinity
    place.unreadSince = Math.min(place.unreadSince, performance.now())
    if (reader !== undefined)
      void scene.settles(`the loop of a closed channel on ${place.run.name}`, () => reader.thing.ended)
    return closing
  }

  const unread = (place: Place): void => {
    if (place.run.api === "effect" && place.reader !== undefined) place.interruptions++
    void place.reader?.close()
    place.unreadSince = Math.min(place.unreadSince, performance.now())
    place.reader = undefined
  }

  const read = (place: Place, { below, pick }: Choice): void => {
    const pace = pick(["fast", "fast", "slow", "stuck"])
    const { name, run } = place
    const held = opened(place, below(3) === 0)
    const ending = pick(["never", "never", "never", "close", "leave", "replace"])
    let left = 1 + below(30)
    const latest = orders.get(held) ?? orders.set(held, new Map()).get(held)
    const onMessage = (from: string, number: number, isLoop: boolean) => {
      scene.check(isLoop || !(closed.has(held) || run.hasLeft), `a listener on ${run.name} got a message after its end`)
      const arrived = place.arrived.get(from) ?? place.arrived.set(from, []).get(from)
      const last = latest.get(from) ?? 0
      scene.check(number > last, `on ${run.name}, message ${number} from ${from} came after ${last}`)
      latest.set(from, number)
      arrived.push(number)
      if (--left === 0 && place.held === held && !scene.isResting) {
        if (ending === "close") void close(place)
        else if (ending === "leave") void scene.leave(run, () => run.leave(true))
        else if (ending === "replace") read(place, { below, pick })
      }
      return pace === "stuck" ? scene.stuck.promise : pace === "slow" && number % 8 === 0 ? turns(1) : undefined
    }
    unread(place)
    const since = place.unreadSince
    const [reading, removal] = [pick(["listener", "once", "loop", "loop"]), pick(["off", "all", "allOfName"])] as const
    place.reader = scene.open(run, `a ${reading} of the channel ${name}`, () =>
      held.thing.read(reading, removal, onMessage)
    )
    place.unreadSince = Infinity
    void place.reader.thing.ready.then(() => {
      if (performance.now() - since > 4_900) place.closedAt = Math.max(place.closedAt, lastNumber)
    })
  }

  /** Sends to `receiver`, or without one, broadcasts. */
  const sendOne = async (place: Place, receiver: Run | undefined, isLarge = true): Promise<number> => {
    const { name, run } = place
    const { thing } = opened(place, false)
    const message = { number: ++lastNumber, padding: isLarge ? padding : "" }
    const { value = [] } = await scene.settles(
      `a send of ${run.name} (${run.api}) to ${receiver?.name}`,
      () => (receiver ? thing.send(receiver.name, message).then(() => [receiver.name]) : thing.broadcast(message)),
      () =>
        run.isLeaving ? ["Left", "NotConnected", "LinkLost"] : receiver?.isLeaving ? ["NotConnected", "LinkLost"] : []
    )
    for (const each of scene.runs.filter((each) => value.includes(each.name))) {
      const { accepted } = placeOf(each, name)
      ;(accepted.get(run) ?? accepted.set(run, []).get(run)).push(message.number)
    }
    return message.number
  }

  const send = async (place: Place, receiver: Run | undefined, { count }: Step, { below }: Choice): Promise<void> => {
    const [isTogether, isLarge] = [below(2) === 0, below(5) > 0]
    const held = opened(place, below(3) === 0)
    for (let sent = 0; sent < count && place.held === held; sent++) {
      const sending = sendOne(place, receiver, isLarge)
      if (!isTogether) await sending
    }
  }

  const sending = (run: Run, step: Step, choice: Choice, receiver: Run | undefined): void =>
    void scene.settles("a burst", () => send(placeOf(run, step.name), receiver, step, choice))

  return {
    verbs: {
      read: (run, { name }, choice) => read(placeOf(run, name), choice),
      unread: (run, { name }) => unread(placeOf(run, name)),
      close: (run, { name }, { below }) => void close(placeOf(run, name), below(3) === 0),
      cycle: async (run, { count, name }, choice) => {
        const isAwaited = choice.below(2) === 0
        for (let left = Math.min(count, 40); left > 0; left--) {
          const closing = close(placeOf(run, name))
          if (isAwaited) await Promise.race([closing, sleep(20)])
          read(placeOf(run, name), choice)
        }
      },
      send: (run, step, choice) => sending(run, step, choice, scene.places[step.to]),
      broadcast: (run, step, choice) => sending(run, step, choice, undefined),
      sendAndClose: (run, step, choice) => {
        sending(run, step, choice, scene.places[step.to])
        void close(placeOf(run, step.name))
      }
    },
    calm: () => {
      for (const place of runningPlaces()) if (place.reader === undefined) read(place, plainest)
    },
    atRest: async () => {
      const all = runningPlaces()
      // Messages are in order, so once the last one has arrived, no earlier one is still on its way.
      for (const to of all) {
        for (const from of all.filter(({ name }) => name === to.name)) {
          let probe = 0
          void sendOne(from, to.run, false).then((number) => (probe = number))
          await scene.until(`a probe from ${from.run.name} to reach ${to.run.name} (${to.run.api})`, () =>
            to.arrived.get(from.run.name)?.includes(probe)
          )
        }
      }
      await scene.settled()
      for (const { accepted, arrived, closedAt, interruptions, name, run } of all) {
        const isAbout = (line: string): boolean => line.includes(`channel=${name}`)
        // The line about a channel without a reader has no count, and stands for all channels.
        const counts = run.drops.map((line) =>
          line.startsWith("dropped incoming")
            ? Infinity
            : Number((isAbout(line) && /^dropped (\d+)/.exec(line)?.[1]) || 0)
        )
        let reported = counts.reduce((sum, count) => sum + count, 0)
        let excused = interruptions
        for (const [sender, numbers] of accepted) {
          const got = new Set(arrived.get(sender.name))
          scene.check(got.size === (arrived.get(sender.name)?.length ?? 0), `${run.name} got a message twice`)
          const lost = numbers.filter((each) => !got.has(each) && !(each <= closedAt && reported-- > 0))
          const line = sender.drops.find((each) => isAbout(each) && each.includes(` for ${run.name})`))
          const unsent = Number(/\((\d+) for/.exec(line ?? "")?.[1] ?? 0)
          scene.check(unsent === 0 || sender.leftIn >= drainTimeout - 20, `${sender.name} gave up early`)
          excused -= Math.max(0, lost.length - unsent)
          scene.check(
            excused >= 0,
            `${lost.length} messages from ${sender.name} (${sender.api}) on ${name} never reached ${run.name} (${run.api}), from number ${lost[0]} on`
          )
        }
      }
    }
  }
}
