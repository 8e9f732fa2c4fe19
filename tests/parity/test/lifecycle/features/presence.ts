/** Every open presence has the entries of all open ones, and its changes add up to them. */
import type { Entry, Presence } from "../app.ts"
import type { Feature, Held, Run, Scene } from "../scene.ts"

interface Opened {
  readonly run: Run
  readonly name: string
  held?: Held<Presence>
  readonly own: Map<string, { readonly held: Held<ReturnType<Presence["publish"]>>; value: number }>
  /** The entries according to the changes. */
  readonly told: Map<string, Entry>
}

const textOf = (entries: Iterable<Entry>): string =>
  Array.from(entries, ({ key, node, value }) => `${node} ${key}=${value}`)
    .toSorted()
    .join(", ")

export const presence = (scene: Scene): Feature => {
  const all = new Map<string, Opened>()
  let lastValue = 0

  const open = (run: Run, name: string): Opened => {
    const known = all.get(`${run.name} ${name}`)
    if (known !== undefined) return known
    const opened: Opened = { run, name, own: new Map(), told: new Map() }
    const onChange = (entry: Entry, isSet: boolean): void => {
      // An Effect app reads the changes in a loop, which still gets those from before the end.
      if (run.api !== "effect") opened.held.onCallback()
      if (isSet) opened.told.set(`${entry.node} ${entry.key}`, entry)
      else opened.told.delete(`${entry.node} ${entry.key}`)
    }
    opened.held = scene.open(run, `the presence ${name}`, () => run.presence(name, onChange))
    all.set(`${run.name} ${name}`, opened)
    return opened
  }

  const close = (run: Run, name: string): void => {
    void all.get(`${run.name} ${name}`)?.held.close()
    all.delete(`${run.name} ${name}`)
  }

  const publish = (run: Run, name: string, count: number): void => {
    const { held, own } = open(run, name)
    for (; count > 0; count--) {
      const value = ++lastValue
      own.set(`k${value}`, { value, held: scene.open(run, "an entry", () => held.thing.publish(`k${value}`, value)) })
    }
  }

  return {
    verbs: {
      open: (run, { name }) => void open(run, name),
      close: (run, { name }) => close(run, name),
      cycle: (run, { count, name }) => {
        for (let left = Math.min(count, 40); left > 0; left--) {
          close(run, name)
          publish(run, name, 1)
        }
      },
      publish: (run, { count, name }) => publish(run, name, Math.min(count, 40)),
      update: (run, { name }, { pick }) => {
        const entry = pick([...open(run, name).own.values()])
        if (entry !== undefined)
          void scene.settles(
            "an update",
            () => entry.held.thing.update((entry.value = ++lastValue)),
            () => (run.isLeaving ? ["Left"] : [])
          )
      },
      end: (run, { name }, { pick }) => {
        const { own } = open(run, name)
        const key = pick([...own.keys()])
        void own.get(key)?.held.close()
        own.delete(key)
      }
    },
    atRest: async () => {
      const running = [...all.values()].filter(({ run }) => !run.isLeaving)
      for (const { held, name, run, told } of running) {
        const expected = textOf(
          running
            .filter((each) => each.name === name)
            .flatMap((each) => Array.from(each.own, ([key, { value }]) => ({ node: each.run.name, key, value })))
        )
        await scene.until(
          () => `the presence on ${run.name} (${run.api}) to have ${expected}, and not ${textOf(told.values())}`,
          async () => textOf(await held.thing.entries()) === expected && textOf(told.values()) === expected
        )
      }
    }
  }
}
