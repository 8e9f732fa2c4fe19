import * as Machine from "@gc/core/unstable/Machine"
import { errorCode } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Command from "effect/cli/Command"
import * as Flag from "effect/cli/Flag"
import { randomBytes } from "node:crypto"
import { rmSync, writeFileSync } from "node:fs"
import { failure, messageOf } from "../internal/failure.ts"
import { json } from "../internal/flags.ts"
import { note, print, printJson } from "../internal/output.ts"

const store = (path: string, cookie: string) =>
  Effect.try({
    try: () => {
      writeFileSync(path, "", { mode: 0o600, flag: "wx" })
      try {
        writeFileSync(path, `${cookie}\n`, { flush: true })
      } catch (error) {
        rmSync(path, { force: true })
        throw error
      }
    },
    catch: (error) =>
      failure(
        "failed",
        errorCode(error) === "EEXIST"
          ? `${path} already exists, and gcluster never overwrites a cookie; choose another path, or delete the ` +
              "file if no node uses it"
          : `cannot write the cookie: ${Option.getOrElse(Machine.shortage(error), () => messageOf(error))}`
      )
  })

export const keygen = Command.make("keygen", {
  out: Flag.File("out").pipe(
    Flag.withAlias("o"),
    Flag.withDescription("Write the cookie to a new file that only you can read (mode 0600)"),
    Flag.optional
  ),
  json
}).pipe(
  Command.withDescription(
    "Generate a cookie, the secret that all nodes in a cluster share. It consists of 32 random bytes."
  ),
  Command.withShortDescription("Generate a cookie, the shared secret of a cluster"),
  Command.withExamples([
    { command: "gcluster keygen", description: "Print a cookie to use in GC_COOKIE or a Kubernetes secret" },
    {
      command: "gcluster keygen --out orders.cookie",
      description: 'Write a cookie to a file, to use as "cookieFile": "orders.cookie"'
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const cookie = `hex:${randomBytes(32).toString("hex")}`
      if (Option.isNone(given.out)) return yield* given.json ? printJson({ cookie }) : print(cookie)
      const path = given.out.value
      yield* store(path, cookie)
      yield* given.json ? printJson({ cookieFile: path }) : note(`wrote the cookie to ${path} (mode 0600)`)
    })
  )
)
