import type { Boot } from "@gc/core/Plugin"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Effect from "effect/Effect"

/** Loads the `caFile` option into an array with one item, which is replaced whenever the file changes. @internal */
export const followRoots = (caFile: string, { files, path }: Boot) => {
  const key = `${path}.caFile`
  return Sockets.followFiles<Array<Uint8Array>>({
    key,
    paths: [caFile],
    files,
    load: Effect.map(files.read(key, caFile), (bytes) => [bytes]),
    objection: (_, next) =>
      Sockets.hasCertificates(next) ? undefined : `${files.resolve(caFile)} contains no certificates in PEM format`
  })
}
