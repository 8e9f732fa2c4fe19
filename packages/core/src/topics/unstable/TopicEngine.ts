/**
 * The engine behind topics, on which both `Topics` and `@gc/node` are built. Only gc's own packages may use this
 * module.
 *
 * @since 0.1.0
 */
export { engineOf } from "../internal/engineOf.ts"
export type { Reader, Subscription } from "../internal/subscription.ts"
export type { TopicEngine } from "../internal/topicEngine.ts"
export { isBytes } from "../../protocol/wire/bytes.ts"
export type { Payload } from "../protocol/frames.ts"
