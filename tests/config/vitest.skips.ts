import type { Reporter, TestCase, Vitest } from "vitest/node"

/** Returns the reason that a test passed to `skip`. For a test without one, it returns a text that names the test. */
const reasonOf = (test: TestCase, note: string | undefined): string =>
  note ?? `no reason was given for ${test.module.relativeModuleId} > ${test.fullName}`

/** A reporter that prints one line for each reason why tests were skipped, with the number of those tests. */
export const skipReasons = (): Reporter => {
  let vitest: Vitest
  return {
    onInit: (given) => void (vitest = given),
    onTestRunEnd: (modules, _, outcome) => {
      // vitest itself skips the tests that `-t` leaves out, and those after a failed hook.
      const skipsByItself = vitest.config.testNamePattern !== undefined || outcome !== "passed"
      const counts = new Map<string, number>()
      for (const test of modules.flatMap(({ children }) => [...children.allTests()])) {
        const result = test.result()
        if (result.state !== "skipped" || (result.note === undefined && skipsByItself)) continue
        const reason = reasonOf(test, result.note)
        counts.set(reason, (counts.get(reason) ?? 0) + 1)
      }
      for (const [reason, count] of [...counts].toSorted(([, a], [, b]) => b - a)) {
        vitest.logger.log(`${`${count}`.padStart(4)} skipped: ${reason}`)
      }
    }
  }
}
