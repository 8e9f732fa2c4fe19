/**
 * The compact format of typed channels, which only exists for speed. JSON carries the same messages, but costs the sender and the
 * reader about twice as much CPU time, both for one row and for a hundred. A channel uses this format for each member whose schema
 * has the same layout, and JSON for all others.
 */
import { MalformedError, u32At } from "../wire/bytes.ts"
import { type Field, type Layout, layoutNumber } from "./layouts.ts"
import { ValueReader } from "./valueReader.ts"
import { ValueWriter } from "./valueWriter.ts"

/** The first byte of a compact message. JSON never begins with it. */
const compactPrefix = 1

/** The length of a compact message's header, in bytes: `compactPrefix`, followed by the layout's number. */
const headLength = 5

/** Writes and reads values of one type in the compact binary format. */
interface ValueCodec {
  /** Writes a value. Returns `false` if it doesn't have the expected type. */
  readonly write: (writer: ValueWriter, value: unknown) => boolean
  /** Reads a value. Throws a `MalformedError` if the bytes are invalid. */
  readonly read: (reader: ValueReader) => unknown
}

/**
 * Encodes and decodes messages in the compact format, a binary alternative to JSON that leaves out the names of fields.
 */
export interface CompactCodec {
  /** A hash of the values' structure, by which two nodes check that they use the same one. */
  readonly layout: number
  /**
   * Encodes a value. Returns `undefined` if it does not fit the layout, has a string that UTF-8 cannot represent,
   * or is certain to exceed `limit`.
   */
  readonly encode: (value: unknown, limit?: number) => Uint8Array | undefined
  /** Decodes a compact message. Throws a `MalformedError`, also for a message of another layout. */
  readonly decode: (message: Uint8Array) => unknown
}

/** The writer that all codecs share. `undefined` while it is in use. */
let idle: ValueWriter | undefined

/** Creates the binary codec for values with the structure that `layout` describes. */
export const compactCodec = (layout: Layout): CompactCodec => {
  const { read, write } = codecOf(layout)
  const number = layoutNumber(layout)
  return {
    layout: number,
    encode: (value, limit) => {
      // The shared writer is taken while in use, because a getter on the value could encode another message.
      const writer = idle ?? new ValueWriter()
      idle = undefined
      try {
        writer.begin(limit)
        writer.u8(compactPrefix)
        writer.u32(number)
        return write(writer, value) ? writer.take() : undefined
      } finally {
        idle = writer
      }
    },
    decode: (message) => {
      if (!isCompact(message) || message.length < headLength || u32At(message, 1) !== number)
        throw new MalformedError("the message was encoded with a different layout")
      const reader = new ValueReader(message, headLength)
      const value = read(reader)
      reader.end()
      return value
    }
  }
}

/** Whether a message is in the compact binary format rather than JSON. */
export const isCompact = (message: Uint8Array): boolean => message[0] === compactPrefix

const codecOf = (layout: Layout): ValueCodec => {
  switch (layout._tag) {
    case "Number":
      return number
    case "Text":
      return text
    case "Boolean":
      return boolean
    case "Literal":
      return literal(layout.value)
    case "Array":
      return array(codecOf(layout.item))
    case "Struct":
      return struct(layout.fields)
    case "Union":
      return union(layout.members.map(codecOf))
  }
}

const number: ValueCodec = {
  write: (writer, value) => {
    if (typeof value !== "number") return false
    writer.number(value)
    return true
  },
  read: (reader) => reader.number()
}

const text: ValueCodec = {
  write: (writer, value) => typeof value === "string" && writer.text(value),
  read: (reader) => reader.text()
}

const boolean: ValueCodec = {
  write: (writer, value) => {
    if (typeof value !== "boolean") return false
    writer.u8(value ? 1 : 0)
    return true
  },
  read: (reader) => reader.flag()
}

const literal = (expected: unknown): ValueCodec => ({
  write: (writer, value) => {
    if (value !== expected) return false
    writer.u8(0)
    return true
  },
  read: (reader) => {
    reader.zero()
    return expected
  }
})

const array = (item: ValueCodec): ValueCodec => ({
  write: (writer, value) => {
    if (!Array.isArray(value) || !writer.countObject(value.length)) return false
    const { length } = value
    writer.varint(length)
    for (let index = 0; index < length; index++) if (!item.write(writer, value[index])) return false
    return true
  },
  read: (reader) => {
    reader.countObject()
    const items: Array<unknown> = []
    for (let left = reader.count(); left > 0; left--) items.push(item.read(reader))
    return items
  }
})

const struct = (fields: ReadonlyArray<Field>): ValueCodec => {
  const codecs = fields.map(({ layout, ...field }) => ({ ...field, ...codecOf(layout) }))
  /** The literal fields, which tell the members of a union apart. They are compared before any field is written. */
  const tags = fields.flatMap(({ isOptional, layout, name }) =>
    layout._tag === "Literal" && !isOptional ? [{ name, value: layout.value }] : []
  )
  return {
    write: (writer, value) => {
      if (typeof value !== "object" || value === null || Array.isArray(value)) return false
      const given = value as Record<string, unknown>
      for (const tag of tags) if (given[tag.name] !== tag.value) return false
      if (!writer.countObject()) return false
      for (const { isOptional, name, takesUndefined, write } of codecs) {
        const field = given[name]
        if (isOptional) {
          const isAbsent = field === undefined && (takesUndefined === true || !(name in given))
          writer.u8(isAbsent ? 0 : 1)
          if (isAbsent) continue
        }
        if (!write(writer, field)) return false
      }
      return true
    },
    read: (reader) => {
      reader.countObject()
      const value: Record<string, unknown> = {}
      for (const { isOptional, name, read } of codecs) {
        if (!isOptional || reader.flag()) value[name] = read(reader)
      }
      return value
    }
  }
}

const union = (members: ReadonlyArray<ValueCodec>): ValueCodec => ({
  write: (writer, value) => {
    const from = writer.length
    for (let index = 0; index < members.length; index++) {
      writer.varint(index)
      if (members[index]?.write(writer, value) === true) return true
      writer.cut(from)
    }
    return false
  },
  read: (reader) => {
    const member = members[reader.varint()]
    if (member === undefined) throw new MalformedError("the message refers to a union member that does not exist")
    return member.read(reader)
  }
})
