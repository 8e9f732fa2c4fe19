/**
 * An entry belongs to one group of its presence, or to none. All of them share one map and one log of changes, in which
 * an entry is known by its **ID**. The ID of an entry without a group is usually just its key. Any other ID starts with
 * a marker and the length of the group's name, so no choice of a name and a key can lead to the ID of another pair.
 * IDs never leave the node.
 */

/** The name of a group, or `undefined` for the entries that are in none. */
export type GroupName = string | undefined

const marker = "\0"

export const idOf = (group: GroupName, key: string): string => {
  if (group !== undefined) return `${marker}${group.length}:${group}${key}`
  return key.startsWith(marker) ? `${marker}:${key}` : key
}

/** Returns the group and the key that an ID was made from. */
export const groupAndKeyOf = (id: string): readonly [group: GroupName, key: string] => {
  if (!id.startsWith(marker)) return [undefined, id]
  const start = id.indexOf(":") + 1
  if (start === 2) return [undefined, id.slice(start)]
  const end = start + Number(id.slice(1, start - 1))
  return [id.slice(start, end), id.slice(end)]
}

/** A map from IDs to values, in which you can read one group without visiting the others. */
export class GroupedMap<V> {
  readonly #groups = new Map<GroupName, Map<string, V>>()
  #size = 0

  get size(): number {
    return this.#size
  }

  /** The values of each group by their keys. A group is only listed while it has values. */
  get groups(): ReadonlyMap<GroupName, ReadonlyMap<string, V>> {
    return this.#groups
  }

  get(id: string): V | undefined {
    const [group, key] = groupAndKeyOf(id)
    return this.#groups.get(group)?.get(key)
  }

  /** Sets a value, or removes it. */
  set(id: string, value: V | undefined): void {
    const [group, key] = groupAndKeyOf(id)
    const values = this.#groups.get(group) ?? new Map<string, V>()
    this.#size -= values.size
    if (value === undefined) values.delete(key)
    else values.set(key, value)
    this.#size += values.size
    if (values.size === 0) this.#groups.delete(group)
    else this.#groups.set(group, values)
  }

  *[Symbol.iterator](): Generator<readonly [id: string, value: V]> {
    for (const [group, values] of this.#groups) for (const [key, value] of values) yield [idOf(group, key), value]
  }
}
