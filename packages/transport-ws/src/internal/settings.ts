import * as Sockets from "@gc/core/unstable/Sockets"
import * as Result from "effect/Result"
import type { HttpServer, Options } from "../Ws.ts"
import { options } from "./options.ts"

/** The options, checked and with their defaults. @internal */
export interface Settings extends Sockets.StreamSettings {
  readonly path: string
  readonly server: HttpServer | undefined
  readonly allowedOrigins: ReadonlySet<string>
  readonly ca: Options["ca"]
}

/** Validates the options that an app has passed, and converts them into settings. @internal */
export const resolve = (given: Options): Sockets.Checked<Settings> =>
  Result.gen(function* () {
    const values = yield* Sockets.read(options, given)
    const { allowedOrigins, ca, path, server } = values
    const own = (["host", "port"] as const).find((name) => server !== undefined && given[name] !== undefined)
    if (own !== undefined)
      return yield* Sockets.wrong(own, given[own], `no value, because your server already has its own ${own}`)
    return { ...Sockets.settingsOf(values), path, server, allowedOrigins: new Set(allowedOrigins), ca }
  })
