import { Child, node } from "@gc/harness/Child"
import { sized } from "@gc/harness/size"
import { assert, it, onTestFinished } from "vitest"

const { messages, nodes } = sized({ nodes: 3, messages: 15_000 }, { nodes: 10, messages: 1_000_000 })

const program = new URL("programs/sparseTopics.ts", import.meta.url)

it(
  `a sparse set delivers ${messages} messages in order or reports a gap, among ${nodes} nodes`,
  { timeout: 600_000 },
  async () => {
    const children: Array<Child> = []
    onTestFinished(async () => void (await Promise.all(children.map((child) => child.kill()))))
    let seeds: ReadonlyArray<string> = []
    for (let index = 0; index < nodes; index++) {
      const name = `n${index}`
      const child = new Child(node(program, name, `${nodes}`, `${messages / nodes}`, ...seeds), { name })
      children.push(child)
      if (index === 0) seeds = (await child.matched(/^at (.*)\n/m)).slice(1)
    }
    for (const step of ["complete", "followed"]) {
      await Promise.all(
        children.map((child) => child.until(`it wrote "${step}"`, () => child.stdout.includes(`\n${step}\n`), 280_000))
      )
      for (const child of children) child.type("next")
    }
    const totals = { published: 0, received: 0, subscriptions: 0, gaps: 0 }
    for (const child of children) {
      const counts = JSON.parse((await child.matched(/^counts (.*)\n/m))[1]!)
      for (const key of Object.keys(totals) as Array<keyof typeof totals>) totals[key] += counts[key]
    }
    assert.isAtLeast(totals.published, messages)
    assert.isBelow(totals.gaps, totals.received / 10)

    const [subscriber, hung] = children as [Child, Child]
    hung.signal("SIGSTOP")
    subscriber.type("next")
    const [, longest] = await subscriber.matched(/^longest (\d+)\n/m)
    process.stdout.write(
      `Sparse topics: ${JSON.stringify(totals)}; the longest subscribe beside a hung member took ${longest} ms\n`
    )
    // Only a node that has sent filters waits at all, so this shows that the run has used them.
    assert.isAtLeast(Number(longest), 200)
  }
)
