/** Writes all generated files that are committed. With `--check`, it only compares. Each step needs the result of the one before. */
await import("./repository.mjs")
await import("./live-page.mjs")
await import("./config-schema.mjs")
await import("../build/packages.mjs")
await import("./api-report.mjs")
