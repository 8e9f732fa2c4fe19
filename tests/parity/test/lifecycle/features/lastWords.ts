/** What a leader's last `change` listener or a job's `abort` listener sends immediately arrives, however the job ends. */
import { once } from "node:events"
import { everySecond, leaderOptions } from "../app.ts"
import type { Step } from "../plan.ts"
import type { Choice, Feature, Run, Scene } from "../scene.ts"

export const lastWords = (scene: Scene): Feature => {
  const stepDown = async (run: Run, { on, style }: Step, { below, pick }: Choice): Promise<void> => {
    const { cluster } = run
    if (cluster === undefined) return
    const monitor = pick(scene.running.filter((each) => each !== run))
    const name = `words-${style}`
    const [channel, topics] = [cluster.channel(name), cluster.topics(name)]
    const heard = new Set<number | "gap">()
    const onMessage = (_: string, number: number | "gap") => void heard.add(number)
    await monitor.channel(name, false).read("listener", "off", onMessage).ready
    await monitor.subscribe(name, "listener", onMessage).ready
    await scene.until("the subscription", () => (topics.publish(name, { number: 0, padding: "" }), heard.has(0)))
    const due = new Map<number, string>()
    const speaker = (listener: string): (() => void) => {
      const [how, message] = [pick(["send", "broadcast", "publish"]), { number: due.size + 1, padding: "" }]
      const what = `the ${how} in the ${listener} listener of ${run.name} (${run.api})`
      const ways = {
        send: () => channel.send(monitor.name, message),
        broadcast: () => channel.broadcast(message),
        publish: () => topics.publish(name, message)
      }
      due.set(message.number, what)
      return () => void scene.settles<unknown>(what, ways[how])
    }
    let isRunning = false
    const onAbort = speaker("abort")
    const work = ({ signal }: { signal: AbortSignal }) => {
      isRunning = true
      signal.addEventListener("abort", onAbort)
      return once(signal, "abort")
    }
    const lead = () => {
      const onLastChange = speaker("change")
      const leader = cluster.leader(name, leaderOptions).on("change", (isSelf) => void (isSelf || onLastChange()))
      void scene.settles("a job", () => leader.run(work))
      return leader
    }
    const options = { ...leaderOptions, cron: everySecond }
    const job = below(5) > 0 ? lead() : cluster.schedule(name, options, (_, context) => work(context))
    await scene.until("the job to start", () => isRunning)
    const leave = pick([undefined, () => cluster.leave(), () => run.leave(true), () => run.leave(false)])
    await (leave === undefined ? job.end() : scene.leave(run, () => leave().then(() => run.leave(false))))
    for (const [number, what] of due) await scene.until(what, () => heard.has(number))
    if (run.hasLeft) await scene.join(on)
  }
  return { verbs: { stepDown } }
}
