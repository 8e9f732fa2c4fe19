/** A program that prints the number of SRV records of a name: `node count.ts SERVER NAME`. */
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import * as Effect from "effect/Effect"

const [server = "", name = ""] = process.argv.slice(2)

const { records } = await Effect.runPromise(
  Effect.flatMap(Resolver.make({ servers: [server] }), (resolver) => resolver.resolve(name, "SRV"))
)
process.stdout.write(`${records.length}\n`)
