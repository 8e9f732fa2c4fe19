/** Sets an entry as the newest one of a map, and deletes the oldest one beyond the cap. */
export const remember = <K, V>(map: Map<K, V>, key: K, value: V, cap: number): void => {
  map.delete(key)
  map.set(key, value)
  if (map.size > cap) map.delete(map.keys().next().value as K)
}
