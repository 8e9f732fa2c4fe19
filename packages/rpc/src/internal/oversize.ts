import * as AppValues from "@gc/core/unstable/AppValues"

/** Measures a value that is converted elsewhere, such as headers. It throws like `AppValues.measure`. */
export const oversizeOf = (value: unknown, limit: number): AppValues.Oversize | undefined => {
  const { obstacle } = AppValues.measure(value, limit)
  return obstacle?.kind === "large" ? new AppValues.Oversize(obstacle.bytes, limit) : undefined
}
