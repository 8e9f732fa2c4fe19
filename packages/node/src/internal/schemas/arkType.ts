/** Reads the nodes of ArkType. Its JSON Schema would hide `narrow` and `pipe`, and turn a class into a type that lists everything. */
import type { StandardSchema } from "../../Cluster.ts"
import {
  array,
  isOpen,
  lazy,
  object,
  oneOf,
  open,
  piped,
  reader,
  scalar,
  type Shape,
  transformed,
  union,
  unknownLayout,
  unknownType,
  Unlisted
} from "./shape.ts"

interface Sequence {
  readonly prefix?: ReadonlyArray<ArkNode>
  readonly defaultables?: ReadonlyArray<readonly [ArkNode, unknown]>
  readonly optionals?: ReadonlyArray<ArkNode>
  readonly variadic?: ArkNode
  readonly postfix?: ReadonlyArray<ArkNode>
}

interface Field {
  readonly key: string | symbol
  readonly value: ArkNode
}

interface Structure {
  readonly required?: ReadonlyArray<Field>
  readonly optional?: ReadonlyArray<Field>
  readonly index?: ReadonlyArray<{ readonly signature: ArkNode; readonly value: ArkNode }>
  readonly sequence?: { readonly inner: Sequence }
}

/** Each kind of node only has some of these parts. */
export interface ArkNode {
  readonly kind: string
  readonly inner: {
    readonly branches: ReadonlyArray<ArkNode>
    readonly in?: ArkNode
    readonly morphs: ReadonlyArray<ArkNode | ((value: unknown) => unknown)>
    readonly structure?: { readonly inner: Structure }
    readonly unit: unknown
  }
  readonly basis?: ArkNode | null
  readonly resolution: ArkNode
  readonly children: ReadonlyArray<ArkNode>
  /** Whether the node is a type, as opposed to a constraint such as a field or a length. */
  isRoot(): boolean
  allows(value: unknown): boolean
}

type Read = (node: ArkNode) => Shape

const anyArray = array([], open)

const anyObject = union([{ shape: object([], [{ shape: open }]) }, { shape: anyArray }])

/** Returns a schema that runs the checks of a member, but not its transformations. */
const inputOf = (member: ArkNode): StandardSchema<unknown> => ({
  "~standard": {
    version: 1,
    vendor: "arktype",
    validate: (value) => (member.allows(value) ? { value } : { issues: [] })
  }
})

const readSequence = (sequence: Sequence, read: Read): Shape => {
  const { defaultables = [], optionals = [], postfix = [], prefix = [], variadic } = sequence
  const first = [...prefix, ...defaultables.map(([node]) => node), ...optionals]
  return array(first.map(read), variadic ? read(variadic) : scalar, postfix.map(read))
}

const readStructure = ({ index = [], optional = [], required = [], sequence }: Structure, read: Read): Shape => {
  if (sequence !== undefined) return readSequence(sequence.inner, read)
  const fields = [...required, ...optional].map(({ key, value }) => [String(key), value] as const)
  const nodes = new Map(fields)
  return object(
    fields.map(([name, node]) => [name, read(node)] as const),
    index.map(({ signature, value }) => ({
      shape: read(value),
      matches: (name) => signature.allows(name),
      listsItems: true
    })),
    false,
    (name, part) =>
      part === undefined ? required.every(({ key }) => key !== name) : nodes.get(name)?.allows(part) === true
  )
}

const readMorph = ({ inner }: ArkNode, read: Read): Shape => {
  // ArkType 3 keeps the input as its first step.
  let shape = inner.in ? read(inner.in) : open
  let hasFunction = false
  for (const step of inner.morphs) {
    if ("inner" in step) shape = (hasFunction ? transformed : piped)(shape, read(step))
    // ArkType wraps the schema of another library in a function, whose source is the only trace of that schema.
    else if (isOpen(shape) && String(step).includes("~standard"))
      throw new Unlisted("it contains a schema of another library; write that part with ArkType too")
    else {
      hasFunction = true
      shape = transformed(shape)
    }
  }
  return shape
}

const readNode = (node: ArkNode, read: Read): Shape => {
  const { basis, inner } = node
  switch (node.kind) {
    case "union": {
      const members = inner.branches.map((branch) => ({ schema: inputOf(branch), shape: read(branch) }))
      return union(members, false)
    }
    case "intersection":
      if (inner.structure !== undefined) return readStructure(inner.structure.inner, read)
      return basis ? read(basis) : open
    case "morph":
      return readMorph(node, read)
    case "alias":
      return lazy(() => read(node.resolution))
    case "unit":
      return oneOf([inner.unit])
    case "domain":
    case "proto":
      return node.allows({}) ? anyObject : node.allows([]) ? anyArray : scalar
    default:
      throw unknownType(node.kind)
  }
}

/** Returns the types that a node or its constraints contain directly. */
const typesIn = ({ children }: ArkNode): ReadonlyArray<ArkNode> =>
  children.flatMap((child) => (child.isRoot() ? [child] : typesIn(child)))

/** Returns those that need no shape: the basis and the keys of a structure, and the fields of an array, which JSON leaves out. */
const shapelessIn = ({ basis, inner }: ArkNode): ReadonlyArray<ArkNode | null | undefined> => {
  const { index = [], optional = [], required = [], sequence } = inner.structure?.inner ?? {}
  const fields = sequence === undefined ? [] : [...required, ...optional, ...index]
  return [basis, ...index.map(({ signature }) => signature), ...fields.map(({ value }) => value)]
}

/**
 * The names of a node's parts are private to ArkType, and a part that has been renamed looks like one that is absent. We therefore check
 * that no type in a node was overlooked.
 */
export const readArkType: Read = reader<ArkNode>((node, read) => {
  const seen = [...shapelessIn(node)]
  const shape = readNode(node, (part) => {
    seen.push(part)
    return read(part)
  })
  // Equal types share one node, so each has to be seen as often as it occurs.
  const sightings = Map.groupBy(seen, (part) => part)
  if (typesIn(node).every((part) => sightings.get(part)?.pop() !== undefined)) return shape
  throw unknownLayout("ArkType")
})
