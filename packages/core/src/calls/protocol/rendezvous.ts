/** The 32-bit FNV-1a hash of the UTF-16 code units. */
const fnv1a = (text: string): number => {
  let hash = 0x811c_9dc5
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x0100_0193)
  return hash
}

/** The finaliser of MurmurHash3. */
const mix = (value: number): number => {
  const first = Math.imul(value ^ (value >>> 16), 0x85eb_ca6b)
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2_ae35)
  return (second ^ (second >>> 16)) >>> 0
}

/**
 * Returns the server with the highest score for a key, or the first of those with the same score (GC/1 section 11.4).
 * All releases have to choose the same server.
 */
export const serverOfKey = (key: string, servers: ReadonlyArray<string>): string | undefined => {
  const ofKey = mix(fnv1a(key))
  let best: string | undefined
  let highest = -1
  for (const server of servers) {
    const score = mix(ofKey ^ fnv1a(server))
    if (score <= highest) continue
    best = server
    highest = score
  }
  return best
}
