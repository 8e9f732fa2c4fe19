/** A place is one way in which gc accepts a value, calls the app, or takes over a stream. */
import { type Callback, ignore, type Reach, type Source } from "./awkward.ts"
import { expectThat, type Stage } from "./checks.ts"

/** Turns the callback under test into a function for gc. */
export class Actor {
  readonly kind: Callback["kind"]
  readonly #act: (reach: Reach) => unknown
  calls = 0
  /** The number of further calls that are awkward. Later ones are ordinary, which shows whether gc has recovered. */
  left = 2

  constructor({ act, kind }: Callback, value: unknown) {
    this.kind = kind
    this.#act = (reach) => act(value, reach)
  }

  as<Args extends ReadonlyArray<unknown>>(
    ordinary: (...args: Args) => unknown,
    reach: Partial<Reach>
  ): (...args: Args) => never {
    const safely = (operation: (() => unknown) | undefined) => async () =>
      (async () => operation?.())().then(ignore, ignore)
    const whole = { leave: safely(reach.leave), close: safely(reach.close), again: safely(reach.again) }
    return (...args) => {
      this.calls++
      return (this.left-- > 0 ? this.#act(whole) : ordinary(...args)) as never
    }
  }

  calm(): void {
    expectThat(this.calls > 0, "setup", "the callback was never called")
    this.left = 0
  }
}

interface About {
  readonly isTraced?: boolean
  /** Whether the errors of the callback are the app's, as with any `EventEmitter`. */
  readonly isListener?: boolean
  readonly only?: Callback["kind"]
  /** The entries to which the promise doesn't apply here, because another library sees them before gc does. */
  readonly except?: RegExp
}

export type Place<S> = About &
  (
    | { readonly value: (scene: S, value: never) => Promise<unknown> }
    | { readonly callback: (scene: S, actor: Actor) => Promise<unknown> }
    | { readonly source: (scene: S, make: (signal: AbortSignal) => Source) => Promise<unknown> }
  )

export type Places<S> = Readonly<Record<string, Place<S>>>

/** Makes the constructors for the places of one kind of scene. */
export const placesOn = <S extends Stage>() => {
  const argument = (operation: (scene: S, value: never) => unknown): Place<S> => ({
    value: (scene, value) => scene.settle(() => operation(scene, value))
  })
  const keyed = (keys: ReadonlyArray<string>, places: (key: string) => Places<S>): Places<S> =>
    Object.fromEntries(keys.flatMap((key) => Object.entries(places(key))))
  const each = <T>(things: Readonly<Record<string, T>>, places: (name: string, thing: T) => Places<S>): Places<S> =>
    keyed(Object.keys(things), (name) => places(name, things[name] as T))
  /** The places for a whole object of options, and for each option in it. */
  const options = (
    name: string,
    keys: ReadonlyArray<string>,
    operation: (scene: S, options: never) => unknown,
    base = {}
  ): Places<S> => ({
    [`the options of ${name}`]: argument(operation),
    ...keyed(keys, (key) => ({
      [`the option ${key} of ${name}`]: argument((scene, value) => operation(scene, { ...base, [key]: value } as never))
    }))
  })
  return { argument, each, keyed, options }
}

/** An iterable with one item, which gc gets without a promise having looked at it. */
export const only = (value: unknown): AsyncIterable<never> => {
  const results = [{ done: false, value }]
  return { [Symbol.asyncIterator]: () => ({ next: async () => (results.pop() ?? { done: true }) as never }) }
}
