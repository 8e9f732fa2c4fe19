/**
 * The JSON format of procedures, which both `@gc/node` and `@gc/rpc/Procedures` speak. Only gc's own packages may use
 * this module.
 *
 * @since 0.2.0
 */
export * from "../internal/procedureErrors.ts"
export * from "../internal/procedureParts.ts"
export * from "../internal/procedurePayloads.ts"
export * from "../internal/servedNames.ts"
export * from "../internal/spans.ts"
export { discardAnswer } from "../internal/unreadableAnswers.ts"
