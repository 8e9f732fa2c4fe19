/**
 * Reads the text of files that people edit, in the encodings that their editors save. Only gc's own packages may use this
 * module.
 *
 * @since 0.2.0
 */
export {
  /**
   * Decodes a file in UTF-8 or UTF-16, without its byte-order mark. Returns `undefined` for any other encoding.
   *
   * @category conversions
   * @since 0.2.0
   */
  decodeText
} from "../internal/freeText.ts"
