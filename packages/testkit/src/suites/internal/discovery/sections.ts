import { announcing, unannouncing } from "./announcing.ts"
import { changing, failing } from "./changing.ts"
import { exiting } from "./exiting.ts"
import { hanging } from "./hanging.ts"
import { leasing } from "./leasing.ts"
import { meeting } from "./meeting.ts"
import { finalSet, lookingUp, openSet, polling } from "./lookingUp.ts"
import type { DiscoverySection } from "./subject.ts"

/** All checks for discoveries. */
export const discoverySections: ReadonlyArray<DiscoverySection> = [
  lookingUp,
  finalSet,
  openSet,
  polling,
  exiting,
  changing,
  failing,
  hanging,
  announcing,
  unannouncing,
  meeting,
  leasing
]
