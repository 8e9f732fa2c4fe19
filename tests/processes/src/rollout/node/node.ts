/** The program of a node. It may only use what the last release has. */
import { role } from "./self.ts"

await (role.api === "Effect" ? import("./withEffect.ts") : import("./withPromises.ts"))
