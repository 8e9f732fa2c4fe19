/** Reads the history of a deploy, and finds what went wrong. */
import { type Api, apis, type Id } from "../rollout/history.ts"
import { carriers, type Fact, runIntervals, type Version } from "./history.ts"

type Run = { readonly due: number; readonly version: Version }

export class Checker {
  readonly violations: Array<string> = []
  readonly counts = {
    values: 0,
    "values from the other version": 0,
    "wrong values": 0,
    "calls and messages": 0,
    "failed calls": 0,
    "loads that were cut short": 0,
    workflows: 0,
    "lost workflows": 0,
    "repeated workflows": 0,
    "persisted messages": 0,
    "lost persisted messages": 0,
    "repeated persisted messages": 0,
    runs: 0,
    "wrong, skipped or repeated runs": 0
  }
  readonly ready = new Set<Id>()
  readonly aged = new Set<Id>()
  /** The keys of the jobs that have been asked for but not done, with their kind. */
  readonly pending = new Map<string, "workflows" | "persisted messages">()
  readonly #runs = new Map<Api, Run>()
  /** What has happened since `beginPhase`, in the words of `unseen`. */
  readonly #seen = new Set<string>()

  read(fact: Fact): void {
    const { api, by, version } = fact
    switch (fact.is) {
      case "ready":
      case "aged":
        return void this[fact.is].add(by)
      case "received":
        this.counts.values++
        if (fact.from !== version) this.counts["values from the other version"]++
        this.#seen.add(`${fact.carrier} from ${fact.from} to ${version} with ${api}`)
        if (fact.wrong !== undefined) this.#violate("wrong values", `${by} has read ${fact.carrier} as ${fact.wrong}`)
        return
      case "answered":
        return void this.counts["calls and messages"]++
      case "failed":
        return this.#violate("failed calls", `a call of ${by} has failed with ${fact.error}`)
      case "cutShort":
        return void this.counts["loads that were cut short"]++
      case "asking":
      case "done": {
        const [key, kind] = [
          `${fact.job} ${fact.key}`,
          fact.job === "coupon" ? "persisted messages" : "workflows"
        ] as const
        if (fact.is === "asking") {
          this.counts[kind]++
          this.pending.set(key, kind)
        } else if (!this.pending.delete(key)) this.#violate(`repeated ${kind}`, `${by} has repeated ${key}`)
        return
      }
      case "ran":
        return this.#readRun(fact, fact.due)
    }
  }

  beginPhase(): void {
    this.#seen.clear()
  }

  /** The ways on which no value has gone from one version to the other in this phase. */
  get unmixed(): ReadonlyArray<string> {
    return this.#unseen((api) => carriers[api].flatMap((each) => [`${each} from 1 to 2`, `${each} from 2 to 1`]))
  }

  /** What has not happened in this phase, but does once all nodes have this version. */
  unsettled(version: Version): ReadonlyArray<string> {
    const added = { "@gc/node": ["new procedure"], Effect: ["new procedure", "new entity", "new workflow"] }
    return this.#unseen((api) =>
      version === 1
        ? ["a run of 1 at an even second"]
        : ["a run of 2 at an odd second", ...added[api].map((each) => `${each} from 2 to 2`)]
    )
  }

  /** Counts the jobs that are still pending as lost. */
  finish(): void {
    for (const [key, kind] of this.pending) this.#violate(`lost ${kind}`, `${key} was never done`)
  }

  #unseen(expected: (api: Api) => ReadonlyArray<string>): ReadonlyArray<string> {
    return apis
      .flatMap((api) => expected(api).map((each) => `${each} with ${api}`))
      .filter((each) => !this.#seen.has(each))
  }

  /** A new expression only counts from the handover, so a run can only be missed between two of the same version. */
  #readRun({ api, by, version }: Fact, due: number): void {
    const [last, interval] = [this.#runs.get(api), runIntervals[version] * 1_000]
    this.#runs.set(api, { due, version })
    this.counts.runs++
    this.#seen.add(`a run of ${version} at an ${due % 2_000 === 0 ? "even" : "odd"} second with ${api}`)
    const isNext = last === undefined || (last.version === version ? due === last.due + interval : due > last.due)
    if (isNext && due % interval === 0) return
    this.#violate("wrong, skipped or repeated runs", `${by} has done the run of ${due} after that of ${last?.due}`)
  }

  #violate(count: keyof Checker["counts"], text: string): void {
    this.counts[count]++
    this.violations.push(text)
  }
}
