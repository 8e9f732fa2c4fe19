import { node } from "@gc/harness/Child"
import type { Trouble } from "@gc/harness/work"
import { Worker } from "@gc/harness/Worker"
import { assert, describe, it, type TestContext } from "vitest"
import type { Answers, Order } from "./support/adder.ts"

const program = new URL("support/adder.ts", import.meta.url)

const start = ({ onTestFinished }: TestContext) => {
  const [reports, problems]: [Array<Trouble>, Array<string>] = [[], []]
  const worker = new Worker<Order, Answers, Trouble>(
    node(program),
    { onFailure: ({ message }) => problems.push(message), onReport: (report) => reports.push(report) },
    { name: "the adder" }
  )
  onTestFinished(async () => void (await worker.kill()))
  return { problems, reports, worker }
}

describe.concurrent("a worker process of the test harness", () => {
  it("answers commands, reports its warnings, and exits when it is told to leave", async (context) => {
    const { problems, reports, worker } = start(context)
    const sums = await Promise.all([1, 2].map((one) => worker.ask({ order: "add", numbers: [one, 10] })))
    assert.deepStrictEqual(sums, [{ sum: 11 }, { sum: 12 }])
    worker.tell({ order: "warn" })
    await worker.until("a report", () => reports.length > 0)
    assert.deepStrictEqual(reports, [{ event: "log", level: "Warn", message: "careful please" }])
    assert.isTrue(await worker.leave(60_000))
    assert.deepInclude(worker.outcome, { code: 0 })
    assert.deepStrictEqual(problems, [])
  })

  it("resolves a request with undefined if the timeout passes or the process ends", async (context) => {
    const { worker } = start(context)
    assert.isDefined(await worker.ask({ order: "add", numbers: [] }))
    assert.isUndefined(await worker.ask({ order: "ignore" }, 50))
    const asked = worker.ask({ order: "ignore" })
    worker.signal("SIGKILL")
    assert.isUndefined(await asked)
    assert.isUndefined(await worker.ask({ order: "ignore" }))
  })

  it("is reported as failed if it fails, or exits without being told to leave", async (context) => {
    const [failing, ending] = [start(context), start(context)]
    failing.worker.tell({ order: "fail" })
    ending.worker.tell({ order: "exit" })
    await Promise.all([failing.worker.ended, ending.worker.ended])
    assert.deepStrictEqual(failing.reports, [{ event: "failed", message: "it cannot go on" }])
    assert.deepStrictEqual(failing.problems, ["the adder failed (exit code 1)"])
    assert.deepStrictEqual(ending.problems, ["the adder failed (exit code 7)"])
  })

  it("exits when it is told to leave while suspended, and is killed if it hangs", async (context) => {
    const [stopped, hanging] = [start(context), start(context)]
    await Promise.all([stopped, hanging].map(({ worker }) => worker.ask({ order: "add", numbers: [] })))
    stopped.worker.signal("SIGSTOP")
    assert.isTrue(await stopped.worker.leave(60_000))
    hanging.worker.tell({ order: "hang" })
    assert.isFalse(await hanging.worker.leave(100))
    assert.deepStrictEqual([...stopped.problems, ...hanging.problems], [])
  })
})
