import { shared } from "./vitest.shared.ts"
import { defineConfig } from "vitest/config"

/** The rules that `npm run coverage` and `npm run mutants` examine. */
export const sources = "packages/{core,discovery-gossip}/src/**/protocol/**/*.ts"

/** The tests that count for both. They use no socket, timer or process, so the results are the same on every machine. */
export const tests = {
  include: ["packages/{core,discovery-gossip}/test/**/protocol/**/*.test.ts"],
  // These try too many states or bytes to be repeated for each mutant.
  exclude: ["**/links.long.test.ts", "**/compactObjects.long.test.ts", "**/topics/protocol/exchange.long.test.ts"],
  testNamePattern: /^(?!.*MiB in single bytes)/,
  // Each property runs once, always with the same input.
  env: { GC_SEED: "1" }
}

export default defineConfig({
  test: {
    ...shared,
    ...tests,
    isolate: false,
    maxWorkers: 1,
    testTimeout: 120_000,
    coverage: {
      enabled: true,
      provider: "v8",
      include: [sources],
      reporter: [["text", { skipFull: true, maxCols: 120 }], "text-summary"],
      reportsDirectory: "node_modules/.cache/coverage",
      thresholds: { branches: 100 }
    }
  }
})
