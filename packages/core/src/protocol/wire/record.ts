import { type ByteReader, MalformedError } from "./bytes.ts"
import type { Field } from "./fields.ts"

/**
 * An unknown field is skipped if its type is at least this number, and makes the record malformed otherwise (GC/1
 * section 2.4).
 */
const firstOptionalType = 128

/**
 * A field of a record: its number on the wire, its encoding and, if it is optional, the default for when it is absent.
 */
type RecordField<A> =
  | readonly [type: number, field: Field<A>]
  | readonly [type: number, field: Field<A>, absent: A | undefined]

/** The fields of a record by name, in the order of the wire. */
export type RecordFields<A> = { readonly [Name in keyof A]-?: RecordField<Exclude<A[Name], undefined>> }

const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0)

/** A sequence of fields, each with its type and its length. Fields are read in any order, and each at most once. */
export const record = <A extends object>(fields: RecordFields<A>): Field<A> => {
  const rows = Object.entries(fields as Record<string, RecordField<unknown>>).map(([name, row]) => ({
    name,
    type: row[0],
    field: row[1],
    isOptional: row.length === 3,
    absent: row[2]
  }))
  const byType = new Map(rows.map((row) => [row.type, row]))
  const readOne = (reader: ByteReader, seen: Set<number>, value: Record<string, unknown>): void => {
    const type = reader.u8()
    const length = reader.u16()
    if (seen.has(type)) throw new MalformedError(`field ${type} appears twice`)
    seen.add(type)
    const row = byType.get(type)
    if (row !== undefined) value[row.name] = reader.part(length, row.field.read)
    else if (type < firstOptionalType) throw new MalformedError(`field ${type} is unknown`)
    else reader.bytes(length)
  }
  return {
    write: (writer, value) => {
      for (const { field, isOptional, name, type } of rows) {
        const given = (value as Record<string, unknown>)[name]
        if (!isOptional || !isEmpty(given)) writer.u8(type).sized(2, () => field.write(writer, given))
      }
    },
    read: (reader) => {
      const seen = new Set<number>()
      const value: Record<string, unknown> = {}
      while (reader.remaining > 0) readOne(reader, seen, value)
      for (const { absent, isOptional, name, type } of rows) {
        if (seen.has(type)) continue
        if (!isOptional) throw new MalformedError(`field ${type} is missing`)
        if (absent !== undefined) value[name] = absent
      }
      return value as A
    }
  }
}
