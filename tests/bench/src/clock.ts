/** Milliseconds on the machine's monotonic clock, which all of its processes share. */
export const now = (): number => Number(process.hrtime.bigint()) / 1_000_000
