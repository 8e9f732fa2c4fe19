import * as Effect from "effect/Effect"
import { AliasesEndless, type ResolveReason } from "../../ResolveError.ts"
import type { RecordType } from "./answers.ts"
import { type Question, rcodes, type ResourceRecord } from "./message.ts"
import { canonical } from "./names.ts"
import type { ServerResponse } from "./queryServer.ts"

/** The maximum number of aliases (CNAME) that are followed from one name. A longer chain fails the lookup. */
const maxAliases = 16

/** The records of one name and type. */
export interface Resolved {
  /** The name that the aliases lead to. */
  readonly name: string
  readonly exists: boolean
  readonly records: ReadonlyArray<ResourceRecord>
  readonly additionals: ReadonlyArray<ResourceRecord>
  /** The lowest TTL of the records and aliases, in seconds; `undefined` without any. */
  readonly ttl: number | undefined
  readonly server: string
}

/** Queries a name and follows its aliases: within a response, and with further queries where the response ends. */
export const followAliases = Effect.fnUntraced(function* (
  question: Question,
  query: (question: Question) => Effect.Effect<ServerResponse, ResolveReason>
): Effect.fn.Return<Resolved, ResolveReason> {
  const seen = new Set([canonical(question.name)])
  let name = canonical(question.name)
  let ttl: number | undefined
  const limitTtl = (record: ResourceRecord): void => {
    ttl = Math.min(ttl ?? record.ttl, record.ttl)
  }
  for (;;) {
    const queried = name
    const { response, server } = yield* query({ name, type: question.type })
    const { additionals, answers, rcode } = response
    for (let alias = aliasOf(answers, name); alias !== undefined; alias = aliasOf(answers, name)) {
      limitTtl(alias)
      name = alias.data
      if (seen.has(name) || seen.size > maxAliases) return yield* new AliasesEndless({ server, alias: alias.name })
      seen.add(name)
    }
    const records = recordsOf(answers, name, question.type)
    records.forEach(limitTtl)
    const exists = rcode !== rcodes.NXDOMAIN
    const isComplete = records.length > 0 || !exists || name === queried
    if (isComplete) return { name, exists, records, additionals, ttl, server }
  }
})

const aliasOf = (answers: ReadonlyArray<ResourceRecord>, name: string) =>
  answers.find((record) => record.type === "CNAME" && record.name === name) as
    | Extract<ResourceRecord, { readonly data: string }>
    | undefined

const recordsOf = (answers: ReadonlyArray<ResourceRecord>, name: string, type: RecordType) =>
  answers.filter((record) => record.type === type && record.name === name)
