import { assert, describe, it } from "@effect/vitest"
import * as Result from "effect/Result"
import { createHash } from "node:crypto"
import { resolve } from "node:path"
import { options } from "../../../src/cluster/internal/options/clusterOptions.ts"
import { parseCookieText } from "../../../src/cluster/internal/options/cookieText.ts"
import { shownPath } from "../../../src/os/internal/pathOrSecret.ts"

const name = "ORDERS_CLUSTER_COOKIE"

const mistakes: Readonly<Record<string, ReadonlyArray<string>>> = {
  placeholder: [
    `\${${name}}`,
    `"\${${name}:-}"\n`,
    `\${{ secrets.${name} }}`,
    `orders-in-production-\${${name}}`,
    `$${name}`,
    `%${name}%`,
    `$(cat ${name})`,
    `{{ ${name} }}`,
    `#{${name}}#`,
    "$orders_cluster_cookie",
    "$env:CLUSTER_COOKIE",
    "<%= ENV['COOKIE'] %>",
    "<your cookie goes here>"
  ],
  "such as a promise": ["[object Promise]", "orders-[object Object]", "<redacted:cluster cookie>"],
  "looks like a list": ["[{label:k1,cookie:correct horse}]", '[{"label":"k1","cookie":"correct horse battery'],
  "U+FFFD": ["zw\ufffdlf gro\ufffde V\ufffdgel"],
  "reference to a secret": [
    "@Microsoft.KeyVault(SecretUri=https://shop.vault.azure.net/secrets/cookie)",
    "op://shop/cluster/cookie",
    "ref+vault://secret/shop#/cookie",
    "https://shop.vault.azure.net/secrets/cookie",
    "vault:secret/data/shop#cookie",
    "arn:aws:secretsmanager:eu-west-1:123456789012:secret:cookie-AbCdEf",
    "projects/123456/secrets/cookie/versions/latest",
    "secretref:cluster-cookie",
    "<path:secret/data/shop#cookie>",
    "ENC[AES256_GCM,data:Tr7o=,type:str]"
  ],
  "path of a file": [
    "/run/secrets/cluster",
    "/run/secrets/GC_COOKIE",
    "/var/lib/orders/key",
    "/etc/orders/GC_COOKIE",
    "/Users/Kim/orders/cluster.key",
    "/production/gc/shared_key",
    "/Users/Kim/orders/cookie",
    "./config/cluster.txt",
    "~/.config/gc/shared",
    "orders-production.cookie",
    String.raw`C:\ProgramData\gc\cookie.txt`
  ]
}

/** Yields the same random bytes in every run, in the lengths and encodings that tools write, and also with a slash at the start. */
function* randomSecrets(): Generator<string> {
  for (let seed = 0; seed < 20_000; seed++) {
    const bytes = createHash("sha512")
      .update(`${seed}`)
      .digest()
      .subarray(0, 12 + (seed % 53))
    const [hex, base64] = [bytes.toString("hex"), bytes.toString("base64")]
    yield* [hex, hex.toUpperCase(), base64, bytes.toString("base64url")]
    yield* [`/${base64.slice(1)}`, `/${base64.slice(1, 8)}/${base64.slice(9)}`, `/${base64.replaceAll("=", "")}`]
  }
}

describe("a cookie", () => {
  it.each(Object.entries(mistakes))("is refused with a reason that says: %s", (reason, texts) => {
    for (const text of texts) {
      const read = parseCookieText(text)
      assert.include(read.ok ? "accepted" : read.reason, reason, text)
    }
  })

  it("is accepted if it only has some of the characters of a mistake", () => {
    const texts = [
      name,
      "$k3Vq9zT0pLw7xYb2",
      "a${b}Vq9zT0pLw7xYb2",
      "%k3Vq9zT0(pLw7xYb2%",
      "/etc/Vq9zT0pLw7xYb2k3",
      "/q9zt0plw/7xyb2k3",
      "./Vq9zT0pLw7xYb2k3",
      "a secret cookie for my cluster",
      "postgres://node:Vq9zT0pLw7xYb2@db-1/orders"
    ]
    for (const text of texts) assert.isTrue(parseCookieText(text).ok, text)
  })

  it("is never refused if it is a random secret in hex or base64", () => {
    assert.deepStrictEqual(
      [...randomSecrets()].filter((secret) => !parseCookieText(secret).ok),
      []
    )
  })
})

describe("the path of a file that can't be read", () => {
  const isShown = (text: string): boolean => shownPath(text) === resolve(text)

  it("is shown if it looks like a path", () => {
    const paths = [
      "cookie",
      "config/production.json",
      "/run/secrets/Cluster",
      "/builds/my-app/shared",
      "../Keys/cluster-node"
    ]
    for (const path of paths) assert.isTrue(isShown(path), path)
  })

  it("is hidden if it may be a passphrase, a list of cookies or a key", () => {
    const secrets = [
      "correct horse battery staple",
      "correct.horse.battery.staple",
      `hex:${"5a".repeat(32)}`,
      '[{"label":"k1","cookie":"correct horse battery staple"}]',
      "-----BEGIN PRIVATE KEY-----\nMIGHAgEA\n-----END PRIVATE KEY-----"
    ]
    for (const secret of secrets) assert.include(shownPath(secret), "hidden", secret)
  })

  it("is never shown if it is a random secret in hex or base64", () => {
    assert.deepStrictEqual([...randomSecrets()].filter(isShown), [])
  })
})

describe("the name of a cluster", () => {
  const read = (text: string) => options.fields.cluster.read(text, "cluster")

  it("is refused if any part of it is a placeholder", () => {
    const parts = [
      "$(PREVIEW)",
      "${pr}",
      "$PR_NUMBER",
      "$pr",
      "%PR%",
      "{{ .Release.Name }}",
      "<%= pr %>",
      "undefined",
      "[object Object]"
    ]
    for (const part of parts) {
      for (const text of [part, `shop-${part}`, `${part}-shop`]) {
        assert.include(
          Result.match(read(text), { onFailure: ({ why }) => why, onSuccess: String }),
          "placeholder",
          text
        )
      }
    }
  })

  it("may contain the characters of a placeholder", () => {
    for (const text of ["shop (eu)", "ca$h", "100% shop", "{shop}", "shop#12"])
      assert.isTrue(Result.isSuccess(read(text)), text)
  })
})
