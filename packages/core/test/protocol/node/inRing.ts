import { Bench, peer } from "./bench.ts"

export interface Neighbour {
  readonly name: string
  readonly instance: string
  readonly link: number
}

/** A node with linked members in the order of the ring: `before` of them come before the node, and `after` after it. */
export const inRing = (before: number, after: number) => {
  const node = new Bench()
  const own = BigInt(`0x${node.state.self.instance}`)
  const neighbours = Array.from({ length: before + after }, (_, index): Neighbour => {
    const offset = index < before ? index - before : index - before + 1
    const instance = (own + BigInt(offset)).toString(16).padStart(32, "0")
    const name = `p${String(index).padStart(2, "0")}@host`
    return { name, instance, link: node.accept(peer(name, { instance })) }
  })
  node.passHearing(10_000, ...neighbours.map(({ link }) => link))
  node.outputs = []
  return { node, neighbours }
}
