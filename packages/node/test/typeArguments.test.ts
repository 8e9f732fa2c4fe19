import type { Channel, Cluster, Registry, Topics } from "@gc/node"
import { expectTypeOf, it } from "vitest"
import * as z from "zod"

type Json = null | boolean | number | string | Array<Json> | { [key: string]: Json }

interface Row {
  id: number
  at: Date
}

interface Plain {
  id: number & { readonly brand: "id" }
  tags?: Array<string>
  pair: [string, unknown]
}

const changed = (cluster: Cluster): ReadonlyArray<unknown> => [
  // @ts-expect-error a Date arrives as a string
  cluster.topics<Row>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.channel<Row>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.presence<Row>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.call<Array<Partial<Row>>>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.callAll<Row>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.stream<Row | null>("rows"),
  // @ts-expect-error a Date arrives as a string
  cluster.serve("save", (row: Row) => row.at.getTime()),
  // @ts-expect-error a registry only takes its types from schemas
  cluster.registry<Row>("rows"),
  // @ts-expect-error a registry only takes its types from schemas
  cluster.registry("rows") satisfies Promise<Registry<Row>>,
  // @ts-expect-error a registry only takes its types from schemas
  cluster.registry("rows") satisfies Promise<Registry<unknown, Row>>,
  // @ts-expect-error an instance arrives without its methods
  cluster.call<{ link: URL }>("link"),
  // @ts-expect-error JSON has no bytes
  cluster.call<Uint8Array>("file"),
  // @ts-expect-error JSON has no maps
  cluster.call<Map<string, number>>("counts")
]

const unchanged = async (cluster: Cluster): Promise<ReadonlyArray<unknown>> => {
  const schema = z.object({ at: z.iso.datetime().transform((text) => new Date(text)) })
  const plain: Plain = await cluster.call("row")
  return [
    plain,
    cluster.topics("rows", { schema }),
    cluster.channel("rows", { schema }),
    cluster.presence("rows", { schema }),
    cluster.topics<Json>("any"),
    cluster.call<void>("ping"),
    <T>(name: string): Topics<T> => cluster.topics<T>(name),
    <T>(name: string): Channel<T> => cluster.channel<T>(name),
    <T>(name: string): Promise<T> => cluster.call<T>(name)
  ]
}

it("a type argument only compiles if JSON leaves that type unchanged", () => {
  expectTypeOf(changed).toBeFunction()
  expectTypeOf(unchanged).toBeFunction()
})
