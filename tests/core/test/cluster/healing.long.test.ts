import { seedsIn, testWorlds } from "../support/healing/worlds.ts"

const range = process.env["GC_HEALING_SEEDS"]

// The first three worlds are small, and have one kind of discovery each. In 16, the network splits after the seed has left.
testWorlds(range === undefined ? [9, 16, 18, ...seedsIn("20-34")] : seedsIn(range))
