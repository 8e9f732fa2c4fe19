import { seeds } from "@gc/harness/size"
import { testWorlds } from "../support/healing/worlds.ts"

// The first three worlds are small, and have one kind of discovery each. In 16, the network splits after the seed has left.
testWorlds(seeds("9,16,18,20-22", "9,16,18,20-34"))
