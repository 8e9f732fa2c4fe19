/** A process with a node of `@gc/node`: a static list and TCP, with the default options, and therefore TLS 1.3. */
import { join } from "@gc/node"
import { serve, type Start } from "./role.ts"

const host = "127.0.0.1"

const start: Start = async (self, slots, observer) => {
  const cluster = await join(
    {
      cluster: "bench",
      node: `${self.name}@${host}`,
      cookie: `hex:${"67".repeat(32)}`,
      transport: { tcp: { host, port: self.port } },
      discovery: { static: { nodes: slots.map(({ name, port }) => `${name}@${host}:${port}`) } }
    },
    { environment: false, log: () => {}, settle: 0 }
  )
  const onUp = ({ name }: { readonly name: string }): void => observer.up(name.slice(0, name.indexOf("@")))
  cluster.on("up", onUp)
  for (const member of cluster.members) onUp(member)
  return { leave: () => cluster.leave() }
}

await serve(start)
