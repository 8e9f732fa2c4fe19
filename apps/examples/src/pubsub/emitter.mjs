import { cluster } from "./cluster.mjs"
import { createEmitter } from "./topics-emitter.mjs"

export const emitter = createEmitter(cluster.topics("mqemitter", { bytes: true }))
