/**
 * Tests whether the node accepts cookie files with the owners, modes and links that the kubelet creates. The tests of owners need root.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Tcp from "@gc/transport-tcp"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import { spawnSync } from "node:child_process"
import { chmodSync, chownSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { podOf, readManifest } from "./support/manifests.ts"

const cookie = `hex:${"0123456789abcdef".repeat(4)}`
const { pod, volumes } = podOf(readManifest("manifests/a.yaml"))

const isRoot = process.getuid?.() === 0
const user = isRoot ? { uid: pod.securityContext?.runAsUser ?? 0, gid: pod.securityContext?.runAsGroup ?? 0 } : {}

/** A temporary folder that other users can read. */
const openFolder = Effect.tap(folder, (made) => Effect.sync(() => chmodSync(made, 0o755)))

/**
 * Creates the volume of a secret like the kubelet: links lead to the file, which is in a folder with a date as its name. The owner is root.
 * With an `fsGroup`, the file belongs to that group, and the kubelet adds 0440 to its mode.
 */
const secretVolume = (
  path: string,
  { fsGroup, mode }: { readonly mode: number; readonly fsGroup?: number }
): string => {
  const dated = join(path, "..2026_01_31_12_00_00.123456789")
  mkdirSync(dated, { recursive: true })
  writeFileSync(join(dated, "cookie"), `${cookie}\n`)
  if (isRoot) chownSync(join(dated, "cookie"), 0, fsGroup ?? 0)
  chmodSync(join(dated, "cookie"), fsGroup === undefined ? mode : mode | 0o440)
  symlinkSync("..2026_01_31_12_00_00.123456789", join(path, "..data"))
  symlinkSync("..data/cookie", join(path, "cookie"))
  return join(path, "cookie")
}

/** Whether the user of the pod can read a file. */
const isReadable = (path: string): boolean => spawnSync("cat", [path], user).status === 0

/** Starts a node with a cookie file, and returns `Joined` or the reason of the error. */
const joinWith = (cookieFile: string) =>
  Cluster.make({ cluster: "k8s", node: "a@127.0.0.1", cookieFile }).pipe(
    Effect.provide(
      Layer.merge(Layer.succeed(Discovery.Discovery, Discovery.empty), Tcp.layer({ host: "127.0.0.1", port: 0 }))
    ),
    Effect.provideService(References.MinimumLogLevel, "Warn"),
    Effect.scoped,
    Effect.match({ onFailure: ({ reason }) => reason._tag, onSuccess: () => "Joined" })
  )

describe("a secret mounted into the node's container", () => {
  it.live("is unreadable for the node's user with mode 0400, because root owns it", () =>
    Effect.gen(function* () {
      const path = secretVolume(yield* openFolder, { mode: 0o400 })
      if (isRoot) assert.isFalse(isReadable(path))
      assert.strictEqual(yield* joinWith(path), "Joined")
    })
  )

  it.live("is accepted with the mode and the fsGroup of the manifests, but only if root owns it", () =>
    Effect.gen(function* () {
      const given = { mode: volumes[0]?.secret.defaultMode ?? 0o644, fsGroup: pod.securityContext?.fsGroup ?? 0 }
      const path = secretVolume(yield* openFolder, given)
      assert.isTrue(isReadable(path))
      if (isRoot) {
        assert.strictEqual(yield* joinWith(path), "Joined")
        chownSync(path, 1001, 1000)
      }
      assert.strictEqual(yield* joinWith(path), "CookieExposed")
    })
  )

  it.live("is rejected with mode 0444, because all users can read it", () =>
    Effect.gen(function* () {
      const path = secretVolume(yield* openFolder, { mode: 0o444 })
      assert.isTrue(isReadable(path))
      assert.strictEqual(yield* joinWith(path), "CookieExposed")
    })
  )
})
