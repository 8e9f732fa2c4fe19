/** The events add up to the members, a node that leaves is never `down`, and `closed` is the last event. */
import type { Feature, Held, Run, Scene } from "../scene.ts"

interface Watching {
  readonly run: Run
  held?: Held
  readonly told: Set<string>
}

const watch = (scene: Scene, run: Run): Watching => {
  const watching: Watching = { run, told: new Set() }
  let isClosed = false
  const onEvent = (event: string, member: string): void => {
    scene.check(!isClosed, `${run.name} (${run.api}) emitted ${event} after closed`)
    scene.check(event !== "down", `${run.name} saw ${member} go down`)
    isClosed = event === "closed"
    if (event === "up") watching.told.add(member)
    if (event === "left") watching.told.delete(member)
  }
  watching.held = scene.open(run, "a listener of the cluster", () => run.watch(onEvent))
  return watching
}

export const members = (scene: Scene): Feature => {
  const all = scene.runs.map((run) => watch(scene, run))
  const notes = new Map<Run, string>()
  return {
    verbs: {
      watch: (run) => void all.push(watch(scene, run)),
      unwatch: (run, _, { pick }) => void pick(all.filter((each) => each.run === run))?.held.close(),
      annotate: (run, { style }) => {
        notes.set(run, String(style))
        void scene.settles(`an annotation of ${run.name}`, () => run.annotate("note", String(style)))
      },
      awaitMembers: (run, { to }) =>
        void scene.settles(
          `awaitMembers on ${run.name}`,
          () => run.awaitMembers(2 + to),
          () => ["AwaitTimeout", ...(run.isLeaving ? ["Left"] : [])]
        ),
      leave: (run, _, { below }) => {
        const isExplicit = below(2) === 0
        for (let times = 1 + below(2); times > 0; times--) void scene.leave(run, () => run.leave(isExplicit))
      },
      join: async (run, { on }, { below }) => {
        if (run.api !== "node" && !run.isLeaving) return
        // With `replace`, joining makes the previous node leave.
        const join = () => scene.join(on)
        if (!run.isLeaving) await scene.leave(run, join)
        else if (run.api === "node" && below(3) === 0) {
          const signal = AbortSignal.timeout(below(15))
          await scene.settles(
            "a join with a signal",
            () => scene.join(on, signal),
            () => [signal.reason?.code]
          )
        } else await scene.settles("a join", join)
        all.push(watch(scene, scene.places[on]))
      }
    },
    atRest: async () => {
      const names = () => scene.running.map(({ name }) => name).toSorted()
      for (const { held, run, told } of all) {
        await scene.until(
          () => `the events of ${run.name} (${run.api}) to add up to ${names().join()}, and not ${[...told].join()}`,
          () => run.isLeaving || held.isClosing || [...told].toSorted().join() === names().join()
        )
      }
      for (const run of scene.running) {
        await scene.until(`${run.name} to see all annotations`, async () => {
          const seen = await run.members()
          return scene.running.every(
            (each) => seen.find(({ name }) => name === each.name)?.metadata["note"] === notes.get(each)
          )
        })
      }
    }
  }
}
