/**
 * The error that you get when a node can't run entities. You can import it from `EffectCluster`.
 *
 * @since 0.1.0
 */
import { TaggedError } from "@gc/core/unstable/Errors"
import * as Schema from "effect/Schema"

const SetupFailure = Schema.Literals([
  "client",
  "unreachable",
  "database",
  "encoding",
  "connections",
  "pooler",
  "locks",
  "schema",
  "name",
  "metadata"
])

/**
 * The reasons that a {@link SetupFailed} error can have.
 *
 * **Details**
 *
 * - `client`: your app doesn't provide a SQL client.
 * - `unreachable`: the database can't be reached.
 * - `database`: the database user doesn't have permission to create tables and write to them.
 * - `encoding`: a new PostgreSQL database doesn't use UTF-8, so it can't store every string.
 * - `connections`: the SQL client only opens one connection. It needs at least two, because one is reserved for the
 *   shard locks.
 * - `pooler`: PostgreSQL is behind a connection pooler in transaction mode. That doesn't work, because the shard locks
 *   belong to a session.
 * - `locks`: this app is new to a PostgreSQL database in which another app is running entities. The shard locks belong to the
 *   whole database, so separate schemas aren't enough.
 * - `schema`: the tables belong to an app whose URL has another `?schema=`. The SQL client ignores that parameter, so both apps
 *   would run each other's messages.
 * - `name`: the node's name is longer than 238 bytes, so it doesn't fit in its database column.
 * - `metadata`: there is no room left in the node's metadata for the shard settings.
 *
 * @category errors
 * @since 0.1.0
 */
export type SetupFailure = typeof SetupFailure.Type

const texts: { readonly [Reason in SetupFailure]: string } = {
  client:
    "no SQL client was provided; provide one to EffectCluster.layer, such as SqliteClient.layer({ filename: " +
    '"shop.sqlite" }) from @effect/sql-sqlite-node',
  unreachable: "the database cannot be reached; check that it is running and that its address is correct",
  database: "the database cannot store entities; give its user permission to create tables and write to them",
  encoding: "the database's encoding cannot store every character; create the database with ENCODING 'UTF8'",
  connections: "the SQL client only opens one connection; set maxConnections to 2 or more",
  pooler:
    "PostgreSQL is behind a pooler in transaction mode, which would lose the shard locks; connect to " +
    "PostgreSQL directly, or use a pooler in session mode",
  locks:
    "another app runs entities in this PostgreSQL database, and both would need the same shard locks; give this app its " +
    "own database, or set shardLockDisableAdvisory to true in the shardingConfig of all its nodes",
  schema:
    "another app uses gc's tables in this database, because the ?schema= in a URL doesn't keep entities apart; give this app its " +
    "own database, or if both are the same app, give all its nodes the same ?schema= and run COMMENT ON TABLE cluster_deaths IS NULL",
  name: "the node's name is too long for the database; shorten it to 238 bytes or fewer",
  metadata: "the node's metadata has no room for the shard settings; shorten it to leave 200 bytes free"
}

/**
 * This node can't run entities, because something is wrong with its setup. Check `reason` to find out what.
 *
 * @category errors
 * @since 0.1.0
 */
export class SetupFailed extends TaggedError<SetupFailed>("@gc/effect-cluster/SetupFailed")("SetupFailed", {
  reason: SetupFailure,
  /** Further details about the cause, such as the database's own error message. */
  detail: Schema.optionalKey(Schema.String),
  cause: Schema.optionalKey(Schema.Defect())
}) {
  override get message(): string {
    return this.detail === undefined ? texts[this.reason] : `${texts[this.reason]} (${this.detail})`
  }
}
