import { DatabaseSync } from "node:sqlite"

/** The state that all processes share. */
export interface Database {
  priceOf(product: string): number | undefined
  setPrice(product: string, cents: number): void
  prices(): ReadonlyArray<{ readonly product: string; readonly cents: number }>
  /** When the latest report was due, in milliseconds since 1970. */
  lastReport(): number | undefined
  /** Stores the number of products. Doing so twice for the same time does no harm. */
  writeReport(due: Date): void
}

/** SQLite stands in for your database server here, so all processes have to run on one machine. */
export const openDatabase = (path: string): Database => {
  const sqlite = new DatabaseSync(path, { timeout: 5_000 })
  sqlite.exec(`
    CREATE TABLE IF NOT EXISTS prices (product TEXT PRIMARY KEY, cents INTEGER NOT NULL);
    CREATE TABLE IF NOT EXISTS reports (due INTEGER PRIMARY KEY, products INTEGER NOT NULL);
  `)
  return {
    priceOf: (product) =>
      sqlite.prepare("SELECT cents FROM prices WHERE product = ?").get(product)?.["cents"] as number | undefined,
    setPrice: (product, cents) => void sqlite.prepare("REPLACE INTO prices VALUES (?, ?)").run(product, cents),
    prices: () =>
      sqlite
        .prepare("SELECT product, cents FROM prices ORDER BY product")
        .all()
        .map(({ cents, product }) => ({ product: product as string, cents: cents as number })),
    lastReport: () => sqlite.prepare("SELECT due FROM reports ORDER BY due DESC").get()?.["due"] as number | undefined,
    writeReport: (due) =>
      void sqlite.prepare("INSERT OR IGNORE INTO reports SELECT ?, count(*) FROM prices").run(due.getTime())
  }
}
