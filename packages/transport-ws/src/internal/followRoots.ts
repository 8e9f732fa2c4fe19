import type { Boot } from "@gc/core/Plugin"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Effect from "effect/Effect"

/** Loads the `caFile` option into an array with one item, which is replaced whenever the file changes. @internal */
export const followRoots = (caFile: string, { files, path }: Boot) => {
  const key = `${path}.caFile`
  return Sockets.followFiles<Array<string>>({
    key,
    paths: [caFile],
    files,
    load: Effect.map(Effect.flatMap(files.read(key, caFile), Sockets.pemFileText), (text) => [text]),
    objection: (_, next) =>
      Sockets.hasCertificates(next) ? undefined : `${files.resolve(caFile)} contains no certificates in PEM format`
  })
}
