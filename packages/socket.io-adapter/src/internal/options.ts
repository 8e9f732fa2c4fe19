import { type ClusterOfServers, hasAccess } from "./clusterOfServers.ts"

/**
 * The validator of one option: a description of the accepted values, and a function that checks a
 * value.
 */
type Option = readonly [expected: string, isRight: (given: unknown) => boolean]

const channelOf = (maxLength: number): Option => [
  `a string of 1 to ${maxLength} letters, digits, "_", "." or "-"`,
  (given) => typeof given === "string" && given.length <= maxLength && /^[\w.-]+$/.test(given)
]

/** The options of each function, by name. */
const optionsOf: Readonly<Record<"createAdapter" | "relaySessions", Readonly<Record<string, Option>>>> = {
  createAdapter: {
    channel: channelOf(64),
    requestsTimeout: [
      "a positive number of milliseconds",
      (given) => typeof given === "number" && given > 0 && given < 2 ** 31
    ]
  },
  relaySessions: {
    // With the suffix ".relay", the name has to fit into a metadata key of 64 characters.
    channel: channelOf(58),
    maxRelayed: ["an integer of at least 1", (given) => Number.isInteger(given) && (given as number) >= 1]
  }
}

/** The property that marks a `Redacted` value. This package doesn't depend on Effect, so it can't use `Redacted.isRedacted`. */
const redactedKey = "~effect/Redacted"

const shown = (value: unknown): string => {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 200))
  return typeof value === "number" || value === null ? String(value) : `of type ${typeof value}`
}

/**
 * Validates the arguments of a public function, whose caller may have no type checks. Throws a
 * `TypeError` that says how to fix them.
 */
export const check = (name: keyof typeof optionsOf, cluster: ClusterOfServers, given: object): void => {
  const options = optionsOf[name]
  if (cluster instanceof Promise) {
    throw new TypeError(
      `${name} expects a cluster from @gc/node, not a promise; await it first: ${name}(await join(…))`
    )
  }
  if (!hasAccess(cluster)) {
    throw new TypeError(
      `${name} expects a cluster from @gc/node; pass the result of await join(…) itself, and install the same version of ` +
        "@gc/node and @gc/socket.io-adapter"
    )
  }
  if (typeof given === "string" || ArrayBuffer.isView(given))
    throw new TypeError(`the options of ${name} must be an object`)
  if (given instanceof Promise) throw new TypeError('option "options" is a promise: expected its result; await it')
  if (redactedKey in Object(given))
    throw new TypeError('option "options" is a Redacted value: expected its content; unwrap it')
  for (const [key, value] of Object.entries(given)) {
    if (value === undefined) continue
    const [expected, isRight] = options[key] ?? [`one of ${Object.keys(options).join(", ")}`, undefined]
    if (isRight === undefined) throw new TypeError(`option "${key}" is unknown: expected ${expected}`)
    if (!isRight(value)) throw new TypeError(`option "${key}" is ${shown(value)}: expected ${expected}`)
  }
}
