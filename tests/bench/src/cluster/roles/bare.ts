/** An idle process that has loaded the modules in its arguments. Idle nodes are compared with it. */
import { serve } from "./role.ts"

await Promise.all(process.argv.slice(2).map((module) => import(module)))
await serve(async () => ({ leave: async () => {} }))
