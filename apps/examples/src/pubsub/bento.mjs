import { BentoCache, bentostore } from "bentocache"
import { memoryDriver } from "bentocache/drivers/memory"
import { cluster } from "./cluster.mjs"
import { createBus } from "./topics-bus.mjs"

const bus = await createBus(cluster.topics("bentocache"), { store: "products" })

export const bento = new BentoCache({
  default: "products",
  stores: { products: bentostore().useL1Layer(memoryDriver()).useBus(bus) }
})
