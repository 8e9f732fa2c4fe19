/** Streams whose items travel one at a time, like the tokens of a language model. */
import { setImmediate as nextTurn } from "node:timers/promises"
import { Arrivals, type Batch } from "../../../cluster/roles/turns.ts"

const streamsAtOnce = { alone: 1, among50: 50 } as const

export type Crowd = keyof typeof streamsAtOnce

const tokensPerStream = 100

const arrivals: Array<Arrivals> = []

const arrivalsOf = (stream: number): Arrivals => (arrivals[stream] ??= new Arrivals())

/** Each token waits until the reader has the previous one, so that no contestant can send two of a stream together. */
export async function* tokensOf(stream: number): AsyncGenerator<string> {
  for (let index = 0; index < tokensPerStream; index++) {
    await nextTurn()
    yield " token"
    await arrivalsOf(stream).take(1)
  }
}

/** A batch of streams that are read at the same time. `read` has to call `onToken` for each token that arrives. */
export const tokenBatch = (crowd: Crowd, read: (stream: number, onToken: () => void) => Promise<unknown>): Batch => {
  const streams = Array.from({ length: streamsAtOnce[crowd] }, (_, stream) => stream)
  const work = (): Promise<unknown> =>
    Promise.all(streams.map((stream) => read(stream, () => arrivalsOf(stream).add(1))))
  return [streams.length * tokensPerStream, work]
}
