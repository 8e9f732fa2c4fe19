/** The schemas and values of the calls that the section `operations` measures. */
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"

type Plain = Schema.Codec<unknown, unknown>

export interface Sample {
  readonly schema: Plain
  readonly value: unknown
}

export const small: Sample = {
  schema: Schema.Struct({ id: Schema.Int, name: Schema.String, cents: Schema.Int }),
  value: { id: 7, name: "customer 7", cents: 250 }
}

const codes = (prefix: string, length: number): Plain =>
  Schema.Literals(Array.from({ length }, (_, index) => `${prefix}${index}`))

/** Returns 200 rpcs whose results all have different shapes. The next version adds an optional field to each address. */
export const shopOf = (version: "current" | "next") => {
  const fields = { street: Schema.String, country: codes("C", 250) }
  const Address = Schema.Struct(version === "next" ? { ...fields, floor: Schema.optionalKey(Schema.Int) } : fields)
  const Money = Schema.Struct({ cents: Schema.Int, currency: codes("M", 160) })
  const orderOf = (tag: string): Plain =>
    Schema.Struct({ billing: Address, shipping: Address, net: Money, tax: Money, total: Money, [tag]: Schema.String })
  const tags = Array.from({ length: 200 }, (_, index) => `Order${index}`)
  return RpcGroup.make(...tags.map((tag) => Rpc.make(tag, { success: orderOf(tag) })))
}

const address = { street: "Main Street", country: "C5" }
const money = { cents: 250, currency: "M3" }

/** Returns the result of one of those rpcs. */
export const order = (tag: string): unknown => ({
  billing: address,
  shipping: address,
  net: money,
  tax: money,
  total: money,
  [tag]: "7"
})
