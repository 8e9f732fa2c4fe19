/** NATS with a subject for each key, whose requests are answered with their own JSON. */
import { connect } from "@nats-io/transport-node"

/** Makes one connection for each list of keys, and one for the caller. */
export const openRequests = async (servers: string, holders: ReadonlyArray<ReadonlyArray<string>>) => {
  // By default, the client captures a stack trace for each request.
  const open = () => connect({ servers, noAsyncTraces: true })
  for (const keys of holders) {
    const nats = await open()
    for (const key of keys) {
      nats.subscribe(key, { callback: (_, request) => void request.respond(JSON.stringify(request.json())) })
    }
    await nats.flush()
  }
  const caller = await open()
  return async (key: string, message: unknown): Promise<unknown> =>
    (await caller.request(key, JSON.stringify(message), { timeout: 30_000 })).json()
}
