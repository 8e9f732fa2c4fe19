import { ByteReader, ByteWriter, MalformedError, type Parsed, parsing, utf8 } from "./bytes.ts"

/** The encoding of one value on the wire. */
export interface Field<A> {
  /** Throws a `RangeError` for a value out of bounds. */
  readonly write: (writer: ByteWriter, value: A) => unknown
  /** Throws a `MalformedError`. */
  readonly read: (reader: ByteReader) => A
}

/** Encodes a value. Throws a `RangeError` if it is out of bounds. */
export const encode = <A>(field: Field<A>, value: A, capacity?: number): Uint8Array => {
  const writer = new ByteWriter(capacity)
  field.write(writer, value)
  return writer.finish()
}

/**
 * Decodes a value that takes up all of `bytes`. It never throws, and returns a reason if bytes are missing, left over
 * or invalid.
 */
export const decode = <A>(field: Field<A>, bytes: Uint8Array): Parsed<A> =>
  parsing(() => new ByteReader(bytes).part(bytes.length, field.read))

export const u8: Field<number> = { write: (writer, value) => writer.u8(value), read: (reader) => reader.u8() }
export const u16: Field<number> = { write: (writer, value) => writer.u16(value), read: (reader) => reader.u16() }
export const u32: Field<number> = { write: (writer, value) => writer.u32(value), read: (reader) => reader.u32() }
/** An unsigned 64-bit integer that is read as a number, and must therefore be at most 2^53−1. */
export const u64: Field<number> = {
  write: (writer, value) => writer.u64(BigInt(value)),
  read: (reader) => reader.safeU64()
}
/** An unsigned 64-bit integer that is read as a bigint, for sets of flags. */
export const bits64: Field<bigint> = { write: (writer, value) => writer.u64(value), read: (reader) => reader.u64() }

export const flag: Field<boolean> = {
  write: (writer, value) => writer.u8(value ? 1 : 0),
  read: (reader) => {
    const value = reader.u8()
    if (value > 1) throw new MalformedError(`expected a flag of 0 or 1, but got ${value}`)
    return value === 1
  }
}

/** A word from a list, encoded as its index plus `first`. */
export const oneOf = <Word extends string>(words: ReadonlyArray<Word>, first = 0): Field<Word> => ({
  write: (writer, value) => writer.u8(words.indexOf(value) + first),
  read: (reader) => {
    const index = reader.u8() - first
    const word = words[index]
    if (word === undefined) throw new MalformedError(`${index + first} does not stand for any of ${words.join(", ")}`)
    return word
  }
})

/** A fixed number of bytes. All byte fields are read as views, not as copies. */
export const bytes = (length: number): Field<Uint8Array> => ({
  write: (writer, value) => {
    if (value.length !== length) throw new RangeError(`expected ${length} bytes, but got ${value.length}`)
    writer.bytes(value)
  },
  read: (reader) => reader.bytes(length)
})

/** A length in one byte, then the bytes. */
export const bytes8: Field<Uint8Array> = {
  write: (writer, value) => writer.bytes8(value),
  read: (reader) => reader.bytes(reader.u8())
}

/** A length in two bytes, then the bytes. */
export const bytes16: Field<Uint8Array> = {
  write: (writer, value) => writer.bytes16(value),
  read: (reader) => reader.bytes(reader.u16())
}

/** A field that takes all remaining bytes. */
export const rest: Field<Uint8Array> = {
  write: (writer, value) => writer.bytes(value),
  read: (reader) => reader.bytes(reader.remaining)
}

/** The bytes of a fixed number of hexadecimal digits. Throws a `RangeError` for any other string. */
export const hexBytes = (digits: string, length: number): Uint8Array => {
  if (digits.length !== 2 * length || !/^[0-9a-f]*$/i.test(digits))
    throw new RangeError(`expected ${2 * length} hexadecimal digits`)
  return Uint8Array.fromHex(digits)
}

/** A fixed number of bytes, as lower-case hexadecimal digits. */
export const hex = (length: number): Field<string> => ({
  write: (writer, value) => writer.bytes(hexBytes(value, length)),
  read: (reader) => reader.bytes(length).toHex()
})

/** The length limits of a string in bytes, and its name in errors. */
interface StringBounds {
  readonly what: string
  readonly min?: number
  readonly max: number
}

const stringField =
  (encoding: "ascii" | "utf8") =>
  ({ max, min = 0, what }: StringBounds): Field<string> => {
    const problem = (length: number): string | undefined =>
      length >= min && length <= max ? undefined : `${what} must be ${min} to ${max} bytes long, but has ${length}`
    return {
      write: (writer, value) => {
        const encoded = utf8(value)
        const wrong = problem(encoded.length)
        if (wrong !== undefined) throw new RangeError(wrong)
        writer.bytes(encoded)
      },
      read: (reader) => {
        const wrong = problem(reader.remaining)
        if (wrong !== undefined) throw new MalformedError(wrong)
        return reader[encoding](reader.remaining)
      }
    }
  }

/** A field that takes all remaining bytes as a string of printable ASCII. */
export const ascii = stringField("ascii")

/** A field that takes all remaining bytes as a string in UTF-8. */
export const text = stringField("utf8")

/** Prefixes a field with its length in one byte. */
export const sized8 = <A>(field: Field<A>): Field<A> => ({
  write: (writer, value) => writer.sized(1, () => field.write(writer, value)),
  read: (reader) => reader.part(reader.u8(), field.read)
})

/**
 * A list of values. If `count` is given, it encodes their number before them. Otherwise, the list takes all remaining
 * bytes.
 */
export const list = <A>(
  item: Field<A>,
  { count, max, what }: { readonly count?: Field<number>; readonly max: number; readonly what: string }
): Field<ReadonlyArray<A>> => ({
  write: (writer, values) => {
    if (values.length > max) throw new RangeError(`${what} can have at most ${max} entries, but has ${values.length}`)
    count?.write(writer, values.length)
    for (const value of values) item.write(writer, value)
  },
  read: (reader) => {
    const length = count?.read(reader)
    const values: Array<A> = []
    while (length === undefined ? reader.remaining > 0 : values.length < length) {
      if (values.length === max) throw new MalformedError(`${what} has more than ${max} entries`)
      values.push(item.read(reader))
    }
    return values
  }
})

/** The fields of a value by name, in the order of the wire. */
export interface Fields {
  readonly [name: string]: {
    readonly write: (writer: ByteWriter, value: never) => unknown
    readonly read: (reader: ByteReader) => unknown
  }
}

/** The type of a value with these fields. */
export type ValueOf<F extends Fields> = { readonly [Name in keyof F]: ReturnType<F[Name]["read"]> }

type Entries = ReadonlyArray<readonly [name: string, field: Fields[string]]>

const writeEntries = (entries: Entries, writer: ByteWriter, value: unknown): void => {
  for (const [name, field] of entries) field.write(writer, (value as Record<string, unknown>)[name] as never)
}

const readEntries = (entries: Entries, reader: ByteReader, value: Record<string, unknown>): unknown => {
  for (const [name, field] of entries) value[name] = field.read(reader)
  return value
}

/** Several fields, one after the other. */
export const struct = <F extends Fields>(fields: F): Field<ValueOf<F>> => {
  const entries = Object.entries(fields)
  return {
    write: (writer, value) => writeEntries(entries, writer, value),
    read: (reader) => readEntries(entries, reader, {}) as ValueOf<F>
  }
}

/**
 * A table of a protocol's frames or events. Each tag maps to its number on the wire, and the fields that follow that
 * number.
 */
export interface Kinds {
  readonly [tag: string]: readonly [number: number, fields: Fields]
}

/** The decoded type of the frame or event with this tag. */
export type KindOf<K extends Kinds, Tag extends keyof K> = { readonly _tag: Tag } & ValueOf<K[Tag][1]>

/** The decoded type of any frame or event in the table `K`. */
export type AnyOf<K extends Kinds> = { readonly [Tag in keyof K]: KindOf<K, Tag> }[keyof K]

/**
 * Creates the field for any frame or event in a table. It consists of the number in one byte, followed by that kind's
 * fields.
 */
export const union = <K extends Kinds>(kinds: K): Field<AnyOf<K>> => {
  const all = Object.entries(kinds).map(([tag, [number, fields]]) => ({ tag, number, entries: Object.entries(fields) }))
  const byTag = new Map<unknown, (typeof all)[number]>(all.map((kind) => [kind.tag, kind]))
  const byNumber = new Map(all.map((kind) => [kind.number, kind]))
  return {
    write: (writer, value) => {
      const kind = byTag.get(value._tag)
      if (kind === undefined) throw new RangeError(`${String(value._tag)} cannot be encoded`)
      writeEntries(kind.entries, writer.u8(kind.number), value)
    },
    read: (reader) => {
      const number = reader.u8()
      const kind = byNumber.get(number)
      if (kind === undefined) throw new MalformedError(`the type ${number} is unknown`)
      return readEntries(kind.entries, reader, { _tag: kind.tag }) as AnyOf<K>
    }
  }
}
