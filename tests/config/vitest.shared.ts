import { skipReasons } from "./vitest.skips.ts"
import type { TestUserConfig } from "vitest/config"

/** The settings that all runs of vitest have in common. */
export const shared: TestUserConfig = {
  // Node runs the sources as they are, as it does for users. Vite would transform each module again for each run, and turn each use of
  // an import into the call of a getter. In return, `vi.mock` is not available.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  // The dots keep their colour codes even in a file.
  reporters: [process.stdout.isTTY ? "dot" : "minimal", skipReasons()],
  silent: "passed-only",
  // The default of one second is too short for a busy machine.
  expect: { poll: { timeout: 20_000 } }
}
