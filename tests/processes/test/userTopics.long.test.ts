import { Child, node } from "@gc/harness/Child"
import { sized } from "@gc/harness/size"
import { assert, it, onTestFinished } from "vitest"

const { messages, nodes } = sized({ nodes: 3, messages: 15_000 }, { nodes: 10, messages: 1_000_000 })

const program = new URL("programs/userTopics.ts", import.meta.url)

it(
  `a topic for each user delivers ${messages} messages in order and without a gap, among ${nodes} nodes`,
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
    assert.strictEqual(totals.gaps, 0)

    const [subscriber, hung] = children as [Child, Child]
    hung.signal("SIGSTOP")
    subscriber.type("next")
    assert.strictEqual((await subscriber.matched(/^waited (\w+)\n/m))[1], "false")
  }
)
