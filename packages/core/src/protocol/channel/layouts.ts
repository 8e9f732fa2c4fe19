import { createHash } from "node:crypto"
import { u32At, utf8 } from "../wire/bytes.ts"

/** The structure of the values of a typed channel, as far as the compact form supports it (GC/1 section 4.6). */
export type Layout =
  | { readonly _tag: "Number" }
  | { readonly _tag: "Text" }
  | { readonly _tag: "Boolean" }
  | { readonly _tag: "Literal"; readonly value: string | number | boolean | null }
  | { readonly _tag: "Array"; readonly item: Layout }
  /**
   * A struct has at least one field. Every value therefore takes at least one byte, which bounds the length of arrays.
   */
  | { readonly _tag: "Struct"; readonly fields: ReadonlyArray<Field> }
  /** A union's members may have the same type, because the message contains the index of the one that it uses. */
  | { readonly _tag: "Union"; readonly members: ReadonlyArray<Layout> }

/** A field of a struct. Its name must not be one that every object inherits, such as `__proto__`. */
export interface Field {
  readonly name: string
  readonly isOptional: boolean
  /** Whether an optional field with the value `undefined` counts as absent. Otherwise such a value does not fit. */
  readonly takesUndefined?: boolean
  readonly layout: Layout
}

/** Returns the canonical string for a layout. Two layouts have the same string only if they are equal. */
export const layoutText = (layout: Layout): string => {
  switch (layout._tag) {
    case "Number":
      return "n"
    case "Text":
      return "s"
    case "Boolean":
      return "b"
    case "Literal":
      return JSON.stringify(layout.value)
    case "Array":
      return `[${layoutText(layout.item)}]`
    case "Struct":
      return `{${layout.fields.map(fieldText).join()}}`
    case "Union":
      return `(${layout.members.map(layoutText).join()})`
  }
}

const fieldText = ({ isOptional, layout, name }: Field): string =>
  `${JSON.stringify(name)}${isOptional ? "?" : ""}:${layoutText(layout)}`

/** The layout number that a node announces for a channel on which it only accepts JSON. */
export const noLayout = 0

/** Returns a 32-bit hash of a layout, by which two nodes recognise that they have the same one. */
export const layoutNumber = (layout: Layout): number =>
  u32At(
    createHash("sha256")
      .update(utf8(layoutText(layout)))
      .digest(),
    0
  )
