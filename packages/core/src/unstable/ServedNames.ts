/**
 * The names under which procedures and groups are served, and the explanations for a name that nobody serves.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export {
  aProcedureName,
  groupPrefix,
  isProcedureName,
  notServedText,
  prefix,
  wrongPairing
} from "../calls/internal/servedNames.ts"
