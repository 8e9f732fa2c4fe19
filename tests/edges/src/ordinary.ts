/** Values that everyday libraries give to an app, and that it passes on without a thought. Nothing here opens a connection. */
import { ErrorReply, MultiErrorReply } from "@redis/client/dist/lib/errors.js"
import * as Effect from "effect/Effect"
import { ConnectionError, SqlError } from "effect/sql/SqlError"
import { IncomingMessage, ServerResponse } from "node:http"
import { Socket } from "node:net"
import { DatabaseSync } from "node:sqlite"
// @ts-expect-error The package has no types of its own.
import untypedPg from "pg"
import { z } from "zod"

interface Pg {
  readonly Client: new (options: object) => object
  readonly DatabaseError: new (message: string, length: number, name: string) => Error
  readonly Result: new () => {
    addFields(fields: ReadonlyArray<object>): void
    parseRow(columns: ReadonlyArray<string>): object
    addRow(row: object): void
  }
  readonly types: object
}

const pg = untypedPg as Pg

const pgResult = (): object => {
  const result = Object.assign(new pg.Result(), { _types: pg.types })
  const types = { timestamp: 1_184, interval: 1_186, bytea: 17 }
  result.addFields(Object.entries(types).map(([name, dataTypeID]) => ({ name, dataTypeID, format: "text" })))
  result.addRow(result.parseRow(["infinity", "1 day", "\\x00ff"]))
  return result
}

const sqlite = (sql: string): unknown => {
  const database = new DatabaseSync(":memory:")
  try {
    const statement = database.prepare(sql)
    statement.setReadBigInts(true)
    return statement.get()
  } catch (error) {
    return error
  } finally {
    database.close()
  }
}

/** Like the models of Sequelize and Mongoose, it makes a new object each time that it is converted. */
class Row {
  readonly dataValues: Record<string, unknown> = { id: 1 }

  toJSON(): object {
    return { ...this.dataValues }
  }
}

const related = (): Row => {
  const author = new Row()
  const posts = Array.from({ length: 20 }, () => new Row())
  for (const post of posts) Object.assign(post.dataValues, { text: "x".repeat(2_000), author })
  author.dataValues["posts"] = posts
  return author
}

export const ordinary: Readonly<Record<string, () => unknown>> = {
  "a result of pg": pgResult,
  // The pool adds the client to the error of an idle connection.
  "an error of pg with its client": () =>
    Object.assign(new pg.DatabaseError("terminating connection", 116, "error"), {
      code: "57P01",
      client: new pg.Client({ host: "127.0.0.1" })
    }),
  "an error of a Redis transaction": () =>
    new MultiErrorReply([new ErrorReply("WRONGTYPE"), Buffer.alloc(3_000_000) as never], [0]),
  "a row of SQLite with a bigint and a blob": () => sqlite("select 1 as id, zeroblob(3000000) as photo"),
  "an error of SQLite": () => sqlite("select * from missing"),
  "an SqlError of Effect": () =>
    new SqlError({ reason: new ConnectionError({ cause: new pg.Client({ host: "127.0.0.1" }) }) }),
  "an error of zod with 2,000 issues": () => z.array(z.string()).safeParse(Array.from({ length: 2_000 })).error,
  "rows of an ORM that refer to each other": related,
  "a query builder that fails when it is awaited": () => ({
    // oxlint-disable-next-line unicorn/no-thenable
    then: (_: unknown, reject: (error: unknown) => void) => reject(sqlite("select * from missing"))
  }),
  "a response of fetch": () => new Response("body"),
  "a request of node:http": () => {
    const request = new IncomingMessage(new Socket())
    for (const chunk of ["body", null]) request.push(chunk)
    const response = Object.assign(new ServerResponse(request), { req: request })
    return Object.assign(request, { res: response })
  },
  "a form with a file": () => {
    const form = new FormData()
    form.set("photo", new File(["x"], "photo"))
    return { form, photo: form.get("photo") }
  },
  "an effect": () => Effect.fail("no")
}
