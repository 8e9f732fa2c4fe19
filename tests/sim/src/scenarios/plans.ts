import type { Scenario } from "../run.ts"

/** The number of seeds for each size, for scenarios without a plan of their own. */
export const usual: Scenario["plan"] = {
  short: { 3: 10, 10: 10, 50: 2 },
  default: { 3: 20, 10: 20, 50: 2, 200: 1 },
  long: { 3: 100, 10: 100, 50: 20, 200: 2, 500: 1 }
}

/** For scenarios of GC/1 section 8 that need no mesh of 3 or 500 nodes. */
export const tabled: Scenario["plan"] = {
  short: { 10: 10 },
  default: { 10: 20, 50: 2, 200: 1 },
  long: { 10: 100, 50: 20, 200: 2 }
}

/** For scenarios outside of that section. */
export const sparse: Scenario["plan"] = {
  short: { 10: 10 },
  default: { 10: 20, 50: 1 },
  long: { 10: 100, 50: 10, 200: 1 }
}
