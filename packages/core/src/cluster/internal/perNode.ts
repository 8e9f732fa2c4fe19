import type { NodeHandle } from "./nodeHandle.ts"

/**
 * Declares the state that a feature keeps for each node, and returns the function that gets it. The state is created when it is
 * first used, and lasts as long as its node. A memoised layer wouldn't do, because an app can be in several clusters.
 */
export const perNode =
  <State extends object>(make: () => State): ((handle: NodeHandle) => State) =>
  ({ states }) => {
    const known = states.get(make) as State | undefined
    if (known !== undefined) return known
    const state = make()
    states.set(make, state)
    return state
  }
