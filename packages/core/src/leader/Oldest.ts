/**
 * The former name of the `Leader` module. Nodes compete for the same jobs, whichever of the two names they use.
 *
 * @deprecated Use `Leader`.
 * @since 0.1.0
 */
export {
  /** @deprecated Use `Leader.Options`. */
  type Options,
  /** @deprecated Use `Leader.layer`, or `Leader.run` if you need an effect. */
  run
} from "./Leader.ts"
