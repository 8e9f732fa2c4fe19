/**
 * Defines error classes that show their message when they are logged. gc uses it for all its errors.
 */
import { NodeInspectSymbol } from "effect/Inspectable"
import * as Schema from "effect/Schema"

interface ErrorClass {
  readonly prototype: Error & { readonly toJSON: () => object }
}

/** Adds the message to the inspected and the JSON form of the errors of a class. Effect's `toJSON` has only their fields. */
const withMessage = (base: ErrorClass): ErrorClass => {
  const { toJSON } = base.prototype
  const methods: ThisType<Error & { readonly _tag: string }> = {
    toJSON() {
      return { _tag: this._tag, message: this.message, ...toJSON.call(this) }
    },
    [NodeInspectSymbol]() {
      return `${this._tag}: ${this.message}`
    }
  }
  Object.assign(base.prototype, methods)
  return base
}

type Define = (...definition: ReadonlyArray<unknown>) => ErrorClass

/**
 * Works like `Schema.TaggedError`, but includes the error's `message` when the error is logged.
 *
 * **Details**
 *
 * Effect's own errors only show their fields, so a nested reason ends up as `[Object]`. With this version, the console
 * shows `ClusterError: cannot listen for connections: …`, and the JSON form contains `message` next to the fields.
 */
export const TaggedError = ((identifier?: string): Define => {
  const define = Schema.TaggedError<never>(identifier) as unknown as Define
  return (...definition) => withMessage(define(...definition))
}) as unknown as typeof Schema.TaggedError
