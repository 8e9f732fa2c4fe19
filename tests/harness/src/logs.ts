import type * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"

/** Returns a layer that replaces the loggers with one that appends each message to `lines`. */
export const logTo = (lines: Array<string>): Layer.Layer<never> =>
  Logger.layer([Logger.make(({ message }) => void lines.push(String(message)))])
