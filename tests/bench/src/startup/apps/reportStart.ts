/** The address of the running node or the Redis server to connect to. */
export const address: string = process.argv[2] ?? ""

export const cookie: string = `hex:${"5a".repeat(32)}`

/** Prints the time and the CPU time since the start of the process, in milliseconds. */
export const reportStart = (): void => {
  const { system, user } = process.cpuUsage()
  const line = `started ${performance.now()} ${(system + user) / 1_000}\n`
  process.stdout.write(line)
}
