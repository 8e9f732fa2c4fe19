// The pieces of an app, written once for both APIs. Every node runs the same pieces, gives work to the members that are alive, and
// stops doing so when it is stopping itself. No piece catches the error of a send, so a refusal ends the process.
import { setTimeout as sleep } from "node:timers/promises"

/**
 * Describes the app for one of the APIs in `node.mjs` and `effect.mjs`. `gc` has that API's operations, and `say` prints a line.
 * A handler returns the line that says that it has finished, which is only printed if nothing has cut it off.
 */
export const appOf = ({ name, pace, pieces }, gc, say) => {
  const app = { channels: {}, subscriptions: {}, procedures: {}, jobs: {}, schedules: {}, holds: {}, loads: [] }
  const has = (piece) => pieces.includes(piece)
  let count = 0
  const nextId = () => `${name}-${count++}`

  const waiting = new Map()
  const ask = async () => {
    const id = nextId()
    const replied = new Promise((resolve) => waiting.set(id, resolve))
    await gc.sendToAny("questions", id)
    await replied
  }
  if (has("replies")) {
    app.channels.questions = async (id, from) => void (await sleep(pace.answer), await gc.send("replies", from, id))
    app.channels.replies = async (id) => void (await sleep(pace.save), waiting.get(id)())
  }

  const download = async () => {
    const id = nextId()
    await gc.follow(
      id,
      () => gc.call("export", id),
      async (percent) => (await sleep(pace.save), percent === "100")
    )
  }
  if (has("progress")) {
    app.procedures.export = async (id) => {
      for (const percent of ["30", "60", "100"]) await sleep(pace.answer).then(() => gc.publish(id, percent))
    }
  }

  /** What every kind of work needs from the other pieces. */
  const work = async (millis) => {
    await sleep(millis)
    if (has("replies")) await ask()
    if (has("progress")) await download()
  }

  if (has("calls")) {
    app.procedures.checkout = async (id) => (say("begun", "call", id), await work(pace.call), ["done", "call", id])
    // A call that the caller's own stop overtakes may find no server, but then it hasn't begun either.
    const onError = (error) => gc.isStopping() || Promise.reject(error)
    app.loads.push([pace.call / 2, () => void gc.call("checkout", nextId()).catch(onError)])
  }

  if (has("pipeline")) {
    const pass = (stage, id) => gc.sendToAny(stage, id).then(() => say("begun", stage, id))
    app.channels.picking = async (id) => (await work(pace.order), await pass("packing", id), ["done", "picking", id])
    app.channels.packing = async (id) => (await sleep(pace.order), ["done", "packing", id])
    app.loads.push([400, () => pass("picking", nextId())])
  }

  if (has("broadcasts")) {
    app.channels.changes = async (id) => (await sleep(pace.save), ["done", "change", `${id}>${name}`])
    const broadcast = async () => {
      const id = nextId()
      for (const node of await gc.broadcast("changes", id)) say("begun", "change", `${id}>${node.split("@")[0]}`)
    }
    app.loads.push([100, broadcast])
  }

  if (has("news")) {
    app.subscriptions.news = async (id) => {
      say("begun", "news", `${id}>${name}`)
      await sleep(pace.save)
      return ["done", "news", `${id}>${name}`]
    }
    app.loads.push([100, () => gc.publish("news", nextId())])
  }

  if (has("devices")) {
    app.holds[`${name}@127.0.0.1`] = async (id) => (
      say("begun", "command", id),
      await work(pace.call),
      ["done", "command", id]
    )
    // A command that its holder's stop overtakes finds no other holder, but then it hasn't begun either.
    const onError = (error) => error.mayHaveRun === false || Promise.reject(error)
    app.loads.push([pace.call / 2, () => void gc.commandAny(nextId()).catch(onError)])
  }

  if (has("background")) {
    const run = async (id) => (say("begun", "task", id), await work(pace.call), ["done", "task", id])
    // The second task begins during the shutdown if the first is running when that begins.
    const first = async () => {
      const line = await run(nextId())
      gc.waitUntil(() => run(nextId()))
      return line
    }
    app.loads.push([pace.call, () => gc.waitUntil(first)])
  }

  if (has("job")) {
    app.jobs.indexer = () => {
      const id = nextId()
      say("begun", "term", id)
      return async () => (await work(pace.save), ["done", "term", id])
    }
  }

  if (has("schedule")) {
    app.schedules.report = async (due) => (say("run", due.getTime()), await sleep(pace.call), ["ran", due.getTime()])
  }

  return app
}

/** Gives work to the cluster until this node is stopping. */
export const runLoads = ({ loads }, gc) => {
  for (const [interval, step] of loads) {
    void (async () => {
      for (; !gc.isStopping(); await sleep(interval)) await step()
    })()
  }
}

/** Chooses another member that is alive, or else this node. A release without the state `stopping` lists everyone as alive. */
export const choose = (members) => {
  const alive = members.filter(({ self, state }) => !self && state === "alive")
  return (alive[Math.floor(Math.random() * alive.length)] ?? members.find(({ self }) => self)).name
}
