import * as StreamOptions from "@gc/core/StreamOptions"
import * as Result from "effect/Result"
import type { HttpServer, Options } from "../Ws.ts"
import { options } from "./options.ts"

/** The options, checked and with their defaults. @internal */
export interface Settings extends StreamOptions.StreamSettings {
  readonly path: string
  readonly server: HttpServer | undefined
  readonly allowedOrigins: ReadonlySet<string>
  readonly ca: Options["ca"]
}

/** Validates the options that an app has passed, and converts them into settings. @internal */
export const resolve = (given: Options): StreamOptions.Checked<Settings> =>
  Result.gen(function* () {
    const values = yield* StreamOptions.read(options, given)
    const { allowedOrigins, ca, path, server } = values
    const own = (["host", "port"] as const).find((name) => server !== undefined && given[name] !== undefined)
    if (own !== undefined)
      return yield* StreamOptions.wrong(own, given[own], `no value, because your server already has its own ${own}`)
    return { ...StreamOptions.settingsOf(values), path, server, allowedOrigins: new Set(allowedOrigins), ca }
  })
