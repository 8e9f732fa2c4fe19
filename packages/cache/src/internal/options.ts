import { OptionInvalid } from "@gc/core/Cluster"
import * as Field from "@gc/core/Field"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"

/**
 * The limits of a cache, from which the comments of `ClusterCache.Options` are generated too.
 *
 * @public
 */
export const limits = Field.struct({
  capacity: Field.integer({
    description:
      "The maximum number of values that your node keeps. Beyond that, it forgets those that it has gone longest without reading.",
    default: 10_000,
    minimum: 1
  }),
  maxAge: Field.positiveDuration({
    description:
      "How long a value is kept after its lookup. This limits the damage of a write that doesn't tell the cache.",
    default: "1 minute"
  })
})

const accept = (isRight: (given: unknown) => boolean): Field.Read<unknown, unknown> =>
  Result.liftPredicate(isRight, () => "")

/**
 * The options of a cache, from which the reference is generated too.
 *
 * @public
 */
export const options = Field.struct({
  lookup: Field.value<unknown>()({
    description: "Reads the value of a key from your primary database.",
    expected: "a function that reads the value of a key",
    type: "function",
    read: accept((given) => typeof given === "function")
  }),
  ...limits.fields
})

const named = Field.struct({
  name: Field.value<string>()({
    description: "The name of the cache.",
    expected: 'a string of 1 to 55 letters, digits, "_", "." or "-"; put whatever varies into the key',
    type: "string",
    read: accept((given) => typeof given === "string" && /^[\w.-]{1,55}$/.test(given))
  })
})

/** Validates the name and the options of a cache, and returns its limits. */
export const readLimits = (
  name: unknown,
  given: unknown
): Effect.Effect<Field.Values<typeof limits.fields>, OptionInvalid> =>
  Effect.mapError(
    Effect.fromResult(Result.flatMap(named.read({ name }), () => options.read(given))),
    (wrong) => new OptionInvalid(wrong)
  )

/** The error for a key that isn't a string. A number would work at first, but invalidating `"7"` would then leave `7` cached. */
export const invalidKey = (key: unknown, expected = "a string"): OptionInvalid =>
  new OptionInvalid({
    key: "key",
    value: `of type ${typeof key}`,
    expected: `${expected}; convert a number with String(), and join the parts of a compound key`
  })
