/** The program of a node. It may only use what release 0.1.0 has. */
import { role } from "./self.ts"

await (role.api === "Effect" ? import("./withEffect.ts") : import("./withPromises.ts"))
