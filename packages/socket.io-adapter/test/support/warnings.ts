import type { LogEntry } from "@gc/node"
import { onTestFinished } from "vitest"

const listeners = new Set<(text: string) => void>()

/** The `log` option for nodes whose tests look at the adapter's warnings, which are those about a channel. */
export const log = ({ fields, level, text }: LogEntry): void => {
  if (level === "warn" && "channel" in fields) for (const listener of listeners) listener(text)
}

const onWarning = (listener: (text: string) => void): void => {
  listeners.add(listener)
  onTestFinished(() => void listeners.delete(listener))
}

/** Returns a list that receives the warnings until the test ends. */
export const collectWarnings = (): ReadonlyArray<string> => {
  const warnings: Array<string> = []
  onWarning((text) => warnings.push(text))
  return warnings
}

export const nextWarning = (): Promise<string> => new Promise(onWarning)
