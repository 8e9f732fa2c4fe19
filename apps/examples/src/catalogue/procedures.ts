import { procedure } from "@gc/node"
import * as z from "zod"

export const Price = z.object({ product: z.string().min(1), cents: z.int().nonnegative() })

export const GetPrice = procedure("prices.get", {
  input: Price.pick({ product: true }),
  output: Price.extend({ servedBy: z.string() })
})

export const ListPrices = procedure("prices.list", { input: z.void(), yields: Price })
