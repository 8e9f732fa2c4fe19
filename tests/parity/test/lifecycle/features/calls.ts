/** Every call and stream ends. A call runs at most once, hasn't run if its error says so, and a short one survives a close. */
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import { type Calling, drainTimeout, type Request } from "../app.ts"
import { plainest, type Step } from "../plan.ts"
import { type Choice, type Feature, type Held, type Run, type Scene, turns } from "../scene.ts"

/** The errors of a call that hasn't found a server, and of one whose server or caller has stopped. */
const unserved = ["notServed", "notSent"]
const stopped = ["stopped", "left", "Left"]

export const callsOrStreams =
  (isStream: boolean) =>
  (scene: Scene): Feature => {
    const servers = new Map<string, Held | undefined>()
    const names = new Set<string>()
    const open = new Map<Calling, Request>()
    /** The nodes on which each request has run, and the requests that must not have run. */
    const ranOn = new Map<number, Array<Run>>()
    const refused = new Set<number>()
    /** When the server of each call began to close. It accepts its own node's calls for the rest of `drainTimeout`. */
    const closingSince = new Map<number, () => number>()
    let lastId = 0
    const nameOf = ({ name }: Pick<Step, "name">) => `${isStream ? "stream" : "call"}-${name}`
    const serversOf = (name: string) => scene.running.filter((run) => servers.get(`${run.name} ${name}`) !== undefined)

    const close = (run: Run, name: string): Promise<unknown> | undefined => {
      const held = servers.get(`${run.name} ${name}`)
      servers.delete(`${run.name} ${name}`)
      return held?.close()
    }

    const serve = (run: Run, name: string, { below }: Choice): void => {
      const key = `${run.name} ${name}`
      if (servers.get(key) !== undefined) return
      const closesItself = below(6) === 0
      const handle = async (signal: AbortSignal, { behaviour, id }: Request): Promise<void> => {
        // The handler of a stream gets here after its items.
        if (!isStream) held.onCallback()
        scene.check(!ranOn.get(id)?.includes(run), `the call ${id} ran twice on ${run.name}`)
        ranOn.set(id, [...(ranOn.get(id) ?? []), run])
        closingSince.set(id, () => held.closingSince)
        if (closesItself && !scene.isResting && servers.get(key) === held) void close(run, name)
        if (behaviour === "slow") await sleep(10)
        if (behaviour === "hangs" && !signal.aborted) await once(signal, "abort")
        if (behaviour === "hangs") await turns(2)
        if (behaviour === "throws" || behaviour === "hangs") throw new Error("on purpose")
      }
      const held = scene.open(run, `the server ${name}`, () => run.serve(name, isStream, handle))
      servers.set(key, held)
      names.add(name)
    }

    const requestOf = ({ below, pick }: Choice): Request => ({
      id: ++lastId,
      behaviour: pick(["returns", "returns", "returns", "returns", "returns", "throws", "slow", "hangs"]),
      items: pick([0, 1, 12, 12, 30]),
      work: below(2 * Math.min(scene.plan.maxOps, 100))
    })

    const track = async (run: Run, request: Request, calling: Calling, cancelAfter?: number) => {
      const since = performance.now()
      open.set(calling, request)
      if (cancelAfter !== undefined) void turns(cancelAfter).then(calling.cancel)
      const codes = () => {
        const mayBeStopped =
          run.isLeaving ||
          performance.now() - Math.min(since, closingSince.get(request.id)?.() ?? since) >= drainTimeout - 20
        const mayThrow = request.behaviour === "throws" || request.behaviour === "hangs"
        return ["cancelled", ...unserved, ...(mayBeStopped ? stopped : []), ...(mayThrow ? ["thrown"] : [])]
      }
      const what = `a ${isStream ? "stream" : "call"} of ${run.name} (${run.api}) that ${request.behaviour}`
      const result = calling.result.catch((error) => {
        if (error.mayHaveRun === false) return void refused.add(request.id)
        // Closing a server doesn't wait for its streams.
        if (!isStream || !stopped.includes(error.code)) throw error
      })
      await scene.settles(what, () => result, codes)
      open.delete(calling)
    }

    const call = (run: Run, name: string, node: string | undefined, request: Request, cancelAfter?: number) => {
      let items = 0
      const onItem = (item: number) => scene.check(item === items++, `the item ${item} of a stream is out of order`)
      const calling = run.call(name, node, request, isStream ? onItem : undefined)
      const result = calling.result.then((value) => {
        scene.check(
          isStream ? items === request.items : value === request.id,
          `the call ${request.id} got a wrong answer`
        )
        scene.check((ranOn.get(request.id)?.length ?? 0) <= 1, `the call ${request.id} ran on several nodes`)
      })
      const cancel = () => calling.cancel()
      void track(run, request, { result, cancel }, cancelAfter)
      return result
    }

    const calling = (run: Run, step: Step, choice: Choice): void => {
      const name = nameOf(step)
      const node = choice.below(2) === 0 ? scene.places[step.to].name : undefined
      for (let left = Math.min(step.count, 12); left > 0; left--) {
        // A call without a server would wait for five seconds.
        const isCancelled = choice.below(5) === 0 || serversOf(name).length === 0
        void call(run, name, node, requestOf(choice), isCancelled ? choice.below(8) : undefined).catch(() => {})
      }
    }

    return {
      verbs: {
        serve: (run, step, choice) => serve(run, nameOf(step), choice),
        close: (run, step) => void close(run, nameOf(step)),
        cycle: (run, step, choice) => {
          for (let left = Math.min(step.count, 40); left > 0; left--) {
            void close(run, nameOf(step))
            serve(run, nameOf(step), choice)
          }
        },
        call: calling,
        stream: calling,
        callAll: (run, step, choice) => {
          const request = requestOf(choice)
          void track(run, request, run.callAll(nameOf(step), request))
        }
      },
      calm: () => {
        for (const [each, { behaviour }] of open) if (behaviour === "hangs") each.cancel()
        for (const run of scene.running) for (const name of names) serve(run, name, plainest)
      },
      atRest: async () => {
        for (const name of names) {
          for (const from of scene.running) {
            for (const to of scene.running) {
              let isAnswered = false
              await scene.until(`a probe of ${from.name} to be answered by ${to.name} (${to.api})`, async () => {
                const probe = call(from, name, to.name, { ...requestOf(plainest), items: 12 })
                probe.then(
                  () => (isAnswered = true),
                  () => {}
                )
                await scene.settled()
                return isAnswered
              })
            }
          }
        }
      },
      atEnd: () =>
        refused.forEach((id) => scene.check(!ranOn.has(id), `the call ${id} ran, although its error denies that`))
    }
  }
