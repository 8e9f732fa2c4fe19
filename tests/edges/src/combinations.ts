/** Crosses the places with the catalogue. */
import { callbacks, sources, values } from "./awkward.ts"
import type { Stage } from "./checks.ts"
import { EffectScene } from "./effectScene.ts"
import { NodeScene } from "./nodeScene.ts"
import type { Place, Places } from "./place.ts"
import { effectPlaces } from "./places/effect.ts"
import { nodePlaces } from "./places/node.ts"
import { socketIoPlaces } from "./places/socketIo.ts"
import { startingPlaces } from "./places/starting.ts"

export interface Choice {
  /** Decides the sample, the order within a place, and the random choices of the nodes. */
  readonly seed: number
  /** The size of the sample. Without one, all combinations are tried. */
  readonly count?: number | undefined
  /** Only combinations whose name matches this regular expression. */
  readonly only?: string | undefined
}

export interface Combination {
  readonly name: string
  readonly place: Place<Stage>
  readonly entry: string
  readonly start: (seed: number, isTraced: boolean) => Promise<Stage>
}

const on = <S extends Stage>(start: (seed: number, isTraced: boolean) => Promise<S>, places: Places<S>) =>
  Object.entries(places).map(([name, place]) => ({ name, place: place as Place<Stage>, start }))

export const places: ReadonlyArray<Omit<Combination, "entry">> = [
  ...on((seed, isTraced) => NodeScene.start(seed, isTraced), { ...nodePlaces, ...startingPlaces, ...socketIoPlaces }),
  ...on((seed) => EffectScene.start(seed), effectPlaces)
]

/** Node converts an uncaught value to a string, which takes long for these whatever gc does. */
const tooLargeToRethrow = /^throws a (sparse array|large)/

const entriesOf = (place: Place<Stage>): ReadonlyArray<string> =>
  Object.keys("callback" in place ? callbacks : "value" in place ? values : sources).filter(
    (entry) =>
      place.except?.test(entry) !== true &&
      !(place.isListener === true && tooLargeToRethrow.test(entry)) &&
      (place.only === undefined || callbacks[entry]?.kind === place.only)
  )

/** Returns the chosen combinations, with those of one place next to each other. */
export const combinationsOf = ({ count, only = "", seed }: Choice): ReadonlyArray<Combination> => {
  let state = seed
  const random = (): number => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0)
  const pattern = RegExp(only)
  return places
    .flatMap((each, index) =>
      entriesOf(each.place).map((entry) => ({ ...each, name: `${each.name}: ${entry}`, entry, index, lot: random() }))
    )
    .filter(({ name }) => pattern.test(name))
    .sort((a, b) => a.lot - b.lot)
    .slice(0, count)
    .sort((a, b) => a.index - b.index)
}
