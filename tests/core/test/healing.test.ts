import { testWorlds } from "./support/healing/worlds.ts"

// These worlds are small, and have one kind of discovery each. In 16, the network splits after the seed has left.
testWorlds([9, 16, 18])
