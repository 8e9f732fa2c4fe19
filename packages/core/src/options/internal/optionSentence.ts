/** A wrong option, as a message shows it. */
export interface WrongOption {
  /** The name that the user wrote: `reconnect.max`, `discovery.dns.port` or `GC_DISCOVERY_DNS_PORT`. */
  readonly key: string
  /** The value, or its type where it may be secret. */
  readonly value: string
  readonly expected: string
}

/** The `value` of an option that does not exist. */
export const unknownOption = "unknown"

/** Adds the reason why a value is refused to what is expected: `basename@host (no "@")`. */
export const withReason = (expected: string, reason: string): string =>
  reason === "" ? expected : `${expected} (${reason})`

/**
 * Formats the message for an invalid option, whether it comes from code, a file or an environment variable. For
 * example: `option "port" is 70000: expected an integer from 0 to 65535`.
 */
export const optionSentence = ({ expected, key, value }: WrongOption): string =>
  `option "${key}" is ${value}: expected ${expected}`
