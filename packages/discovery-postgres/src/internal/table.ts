import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"

/** Puts a table into the schema that a URL names with Prisma's `?schema=`, unless the table has its own. The driver ignores that parameter. */
export const tableAt = (url: Redacted.Redacted | undefined, table: string): string => {
  const schema = (url && URL.parse(Redacted.value(url))?.searchParams.get("schema")) ?? ""
  return schema === "" || table.includes(".") ? table : `${schema}.${table}`
}

/** Returns the URL from which a client of `@effect/sql-pg` was created, if any. */
export const urlOf = (sql: SqlClient): Redacted.Redacted | undefined => {
  const { config } = sql as { readonly config?: { readonly url?: unknown } }
  return Redacted.isRedacted(config?.url) ? (config.url as Redacted.Redacted) : undefined
}

/** Quotes the name of a table for SQL: `"ops"."gc_nodes"`. The schema of a URL can contain any character, even a dot. */
export const quotedTable = (table: string): string =>
  table
    .split(/\.(?=[^.]*$)/)
    .map((part) => `"${part.replaceAll('"', '""')}"`)
    .join(".")

/**
 * The changes of each version. Nodes of several releases share a table, so a version may only add columns with a
 * default. Each step must be repeatable, because a restored table may lack the comment with its version.
 */
const versions: ReadonlyArray<(table: string) => string> = [
  (table) => `CREATE TABLE IF NOT EXISTS ${table} (
  cluster text NOT NULL,
  instance text NOT NULL,
  name text NOT NULL,
  addresses text NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (cluster, instance)
) WITH (fillfactor = 50)`
]

/** Supabase grants every new table in `public` to the two roles of its web API, through which anyone could read and change the list. */
const revokeWebRoles = (literal: string): string =>
  `FOR web_role IN SELECT rolname FROM pg_roles WHERE rolname IN ('anon', 'authenticated') AND NOT rolcanlogin LOOP
EXECUTE format('REVOKE ALL ON %s FROM %I', ${literal}, web_role);
END LOOP;`

/**
 * The migration as one statement, which is atomic even with a pooler. Because of the lock, only one of several nodes
 * that start at the same time executes it.
 */
export const migrationOf = (table: string): string => {
  const name = quotedTable(table)
  const literal = `'${name.replaceAll("'", "''")}'`
  const steps = versions.map(
    (step, index) => `IF version < ${index + 1} THEN
${step(name)};
COMMENT ON TABLE ${name} IS 'Nodes of gc clusters, version ${index + 1}';
END IF;`
  )
  return `DO $gc$
DECLARE version integer; web_role name;
BEGIN
PERFORM pg_advisory_xact_lock(hashtext(${literal}));
version := coalesce(substring(obj_description(to_regclass(${literal}), 'pg_class') FROM 'version (\\d+)$')::integer, 0);
${steps.join("\n")}
IF version = 0 THEN
${revokeWebRoles(literal)}
END IF;
END $gc$`
}

/** Creates the table, or updates one of an earlier version. Later versions are not changed. */
export const migrate = (sql: SqlClient, table: string): Effect.Effect<void, SqlError> =>
  Effect.asVoid(sql.unsafe(migrationOf(table)).unprepared)
