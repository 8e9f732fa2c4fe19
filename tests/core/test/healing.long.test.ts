import { seedsIn, testWorlds } from "./support/healing/worlds.ts"

testWorlds(seedsIn(process.env["GC_HEALING_SEEDS"] ?? "20-34"))
