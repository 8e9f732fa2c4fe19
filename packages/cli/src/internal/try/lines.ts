import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"

/** The maximum length of a line in characters. Longer ones are split. */
const maxLength = 16_384

/** Reads the next bytes of stdin; `None` at its end. Later bytes stay in stdin. */
const nextChunk = Effect.callback<Option.Option<Uint8Array>>((resume) => {
  const { stdin } = process
  const events = ["readable", "end", "close", "error"] as const
  const off = () => {
    for (const event of events) stdin.off(event, read)
  }
  const read = () => {
    const chunk = stdin.read() as Buffer | null
    if (chunk === null && !stdin.readableEnded && !stdin.destroyed) return
    off()
    resume(Effect.succeed(Option.fromNullOr(chunk)))
  }
  for (const event of events) stdin.on(event, read)
  read()
  return Effect.sync(off)
})

/** The complete lines of a text, and the rest after them. */
const split = (text: string): { readonly lines: ReadonlyArray<string>; readonly rest: string } => {
  const lines = text.split(/\r?\n/)
  const rest = lines.at(-1) ?? ""
  const whole = rest.length > maxLength ? lines : lines.slice(0, -1)
  return {
    lines: whole.flatMap((line) => line.match(/[^]{1,16384}/gu) ?? []),
    rest: rest.length > maxLength ? "" : rest
  }
}

/** The non-empty lines of stdin. */
export const stdinLines: Stream.Stream<string> = Stream.unwrap(
  Effect.sync(() => {
    const decoder = new TextDecoder()
    let rest = ""
    const next = Effect.map(nextChunk, (chunk) => {
      const isEnd = Option.isNone(chunk)
      const { lines, rest: unfinished } = split(
        rest + (isEnd ? `${decoder.decode()}\n` : decoder.decode(chunk.value, { stream: true }))
      )
      rest = unfinished
      return { lines, isEnd }
    })
    return Stream.fromEffectRepeat(next).pipe(
      Stream.takeUntil(({ isEnd }) => isEnd),
      Stream.flatMap(({ lines }) => Stream.fromIterable(lines))
    )
  })
)
