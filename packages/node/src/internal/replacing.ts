interface Leaving {
  leave(): Promise<void>
}

const key = Symbol.for("@gc/node/labelled")

/**
 * The latest `join` with each value of `replace`, which resolves to `undefined` if it has failed. All copies of this module
 * in a process share it, because a development server may load the package again.
 */
const labelled = ((globalThis as { [key]?: Map<string, Promise<Leaving | undefined>> })[key] ??= new Map())

/** Starts a node after the previous one with the same label has left. Overlapping reloads take turns. */
export const replacing = <Node extends Leaving>(label: string, start: () => Promise<Node>): Promise<Node> => {
  const joining = Promise.resolve(labelled.get(label)).then(async (earlier) => {
    if (earlier === undefined) return start()
    // Wait one turn of the event loop, so that a module which has only just received the earlier
    // node can finish setting it up.
    await new Promise((resolve) => setImmediate(resolve))
    await earlier.leave()
    return start()
  })
  labelled.set(
    label,
    joining.catch(() => undefined)
  )
  return joining
}
