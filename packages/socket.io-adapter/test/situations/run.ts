import { eventually } from "@gc/harness/until"
import { randomOf } from "../support/random.ts"
import { clock, dynamicNamespaces } from "./calls.ts"
import { callAround, clientEvents, endings, serverEvents, start } from "./events.ts"
import { Fixture, type Libraries } from "./fixture.ts"
import { judgeExcess, judgeStep, type Limit } from "./judge.ts"

const steps = 6

const setUp = async (fixture: Fixture) => {
  if (fixture.libraries.createAdapter !== undefined) {
    for (let left = fixture.pick([2, 3]); left > 0; left--) await start(fixture, await fixture.join())
    return
  }
  // A single server loses clients too once a dynamic namespace has emptied, so each keeps a client.
  const host = fixture.serve(await fixture.join())
  for (const namespace of dynamicNamespaces) await fixture.connect(host, namespace)
  for (const client of fixture.clients) fixture.anchors.add(client)
  for (let left = 8; left > 0; left--) await fixture.connect(host)
}

/** Waits until the calls of a step have had their effects, including the calls that they cause, and judges them. */
const finishStep = async (fixture: Fixture, firstCall: number) => {
  const judge = () => judgeStep(fixture.calls.slice(firstCall), [...fixture.clients, ...fixture.listeners])
  let seen
  do {
    seen = fixture.calls.length
    await Promise.all(fixture.pending.splice(0))
    await fixture.settle()
    const limit = clock.ticks + 200
    // A starved process can run out of time before it has counted the ticks.
    await eventually(() => judge().faults.length === 0 || clock.ticks > limit).catch((error: unknown) => {
      fixture.faults.push(...judge().faults)
      throw error
    })
  } while (seen < fixture.calls.length || fixture.pending.length > 0)
  return judge()
}

/** Runs the situation of a seed, which fixes its settings and events. Its calls also depend on the order in which handlers run. */
export const runSituation = async (seed: number, libraries: Libraries) => {
  const fixture = new Fixture(seed, libraries)
  const plan = randomOf(-seed)
  const { calls, faults } = fixture
  const story = [JSON.stringify(fixture.settings)]
  const excuses: Array<Limit> = []
  try {
    await setUp(fixture)
    for (let step = 1; step <= steps && faults.length === 0; step++) {
      const { running } = fixture
      const possible = Object.entries({
        ...clientEvents,
        ...(libraries.createAdapter && serverEvents),
        ...(running.length > 1 && endings)
      })
      // The last step has no event, to show what the others have left behind.
      const [name, event] = (step < steps && possible[Math.floor(plan() * possible.length)]) || ["carries on"]
      const host = running[Math.floor(plan() * running.length)] as (typeof running)[number]
      const firstCall = calls.length
      story.push(`from call ${firstCall}: ${host.name} ${name}`)
      fixture.makesCalls = true
      const happening = Promise.resolve().then(() => event?.(fixture, host))
      fixture.event = happening.catch(() => {})
      await happening
      for (const each of fixture.running) callAround(fixture, each, "after the event")
      const verdict = await finishStep(fixture, firstCall)
      faults.push(...verdict.faults, ...judgeExcess(calls, [...fixture.clients, ...fixture.listeners]))
      excuses.push(...verdict.excuses)
      fixture.trouble = undefined
    }
  } catch (error) {
    faults.push(String(error))
  } finally {
    await fixture.end()
  }
  return { calls: calls.length, excuses, faults, story: story.join("\n") }
}
