/** The program of a node of the app. */
import { role } from "./self.ts"

await (role.api === "Effect" ? import("./withEffect.ts") : import("./withPromises.ts"))
