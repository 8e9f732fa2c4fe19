// Prints the AAAA records of a name, one on each line: `resolve.mjs SERVER NAME`.
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import * as Effect from "effect/Effect"

const [server, name] = process.argv.slice(2)
const resolver = await Effect.runPromise(Resolver.make({ servers: [server], lookupTimeout: "1 minute" }))
const { records } = await Effect.runPromise(resolver.resolve(name, "AAAA"))
process.stdout.write(`${records.join("\n")}\n`)
