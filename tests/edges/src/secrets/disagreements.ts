/** Settings in two places that disagree, and secrets in the wrong place. An override that the reference describes "works". */
import { accesses, configured, layers, observer } from "./access.ts"
import { asEntry } from "./discoveries.ts"
import { local, type Reader } from "./nodes.ts"
import { cookie, otherCookie, password, pem, type Scene } from "./scene.ts"
import { awkwardForms, type Changes, type Outcome, type SetUp } from "./setUp.ts"

type Row = readonly [name: string, outcome: Outcome, setUp: SetUp, changes: Changes]

const fileWith = (text: string) => (_: unknown, scene: Scene) => scene.file("second", text)

/** `at` is the path of the options of the node or observer. */
const inCode = (make: typeof layers, at: string): ReadonlyArray<Row> => {
  const psk = make(accesses["a cookie"])
  const file = make(accesses["a cookie file"])
  const mtls = make(accesses.certificates)
  return [
    ["cookie beside cookieFile", "works", psk, { [`${at}.cookieFile`]: fileWith(otherCookie) }],
    ["cookie beside GC_COOKIE", "works", psk, { "env.GC_COOKIE": otherCookie }],
    ["cookieFile beside GC_COOKIE_FILE", "works", file, { "env.GC_COOKIE_FILE": fileWith(otherCookie) }],
    ["GC_COOKIE beside ~/.gc.cookie", "works", psk, { [`${at}.cookie`]: undefined, "env.GC_COOKIE": cookie }],
    ["GC_COOKIE in mtls mode", "warns", mtls, { "env.GC_COOKIE": cookie }],
    ["GC_COOKIE_FILE in mtls mode", "warns", mtls, { "env.GC_COOKIE_FILE": fileWith(cookie) }],
    ["a psk transport in a plain cluster", "works", psk, { [`${at}.security`]: "plain" }],
    ["a psk transport in an mtls cluster without a cookie", "fails", mtls, { "transport.security": "psk" }],
    ["the cookie as cookieFile", "fails", file, { [`${at}.cookieFile`]: cookie }],
    ["the private key as tls.ca", "fails", mtls, { "transport.tls.ca": pem("node-a.key") }]
  ]
}

const inLayers = (): ReadonlyArray<Row> => {
  const psk = layers(accesses["a cookie"])
  const tcp = layers(accesses.certificates)
  const ws = layers(accesses["certificates over WebSocket"])
  return [
    ["certificates in psk mode", "warns", tcp, { "cluster.security": undefined }],
    ["certificates in plain mode", "warns", tcp, { "cluster.security": "plain" }],
    ["certificates in psk mode over WebSocket", "warns", ws, { "cluster.security": undefined }],
    ["a plain transport in an mtls cluster", "warns", tcp, { "transport.security": "plain" }],
    ["a plain transport without any secret", "refuses everyone", tcp, { transport: { ...local, security: "plain" } }],
    ["a promise that has become the cookie's text", "fails", psk, { "cluster.cookie": "[object Promise]" }]
  ]
}

const wrappedTransports = ["a promise", "a Redacted value"].map((form): Row => [
  `${form} around the transport's options`,
  "fails",
  observer(accesses["a cookie"]),
  { transport: awkwardForms[form] }
])

const inConfiguration = (reader: Reader): ReadonlyArray<Row> => {
  const psk = configured(reader, accesses["a cookie"])
  const file = configured(reader, accesses["a cookie file"])
  const mtls = configured(reader, accesses.certificates)
  const postgres = asEntry(reader, "postgres")
  const key = pem("node-a.key")
  const other = { "configuration.cookie": otherCookie }
  const list = { "configuration.cookie": [{ label: "k1", cookie: otherCookie }] }
  const everywhere = { "configuration.transport.tcp.host": "0.0.0.0" }
  const inEntry = { "configuration.security": undefined, "configuration.transport.tcp.security": "mtls" }
  const onlyHost = { "env.GC_TRANSPORT_TCP": '{"host":"127.0.0.1"}' }
  const withTls = { "postgres.url": (url: string) => url.replace("disable", "require") }
  return [
    ["cookie beside cookieFile", "fails", file, other],
    ["GC_COOKIE over cookie", "works", psk, { ...other, "env.GC_COOKIE": cookie }],
    ["GC_COOKIE_FILE over cookie", "works", psk, { ...other, "env.GC_COOKIE_FILE": fileWith(cookie) }],
    ["GC_COOKIE over a list", "warns", psk, { ...list, "env.GC_COOKIE": cookie }],
    ["both cookie variables", "fails", psk, { "env.GC_COOKIE": cookie, "env.GC_COOKIE_FILE": fileWith(otherCookie) }],
    ["an empty GC_COOKIE", "works", psk, { "env.GC_COOKIE": "" }],
    ["an empty GC_SECURITY", "works", mtls, { "env.GC_SECURITY": "" }],
    ["mtls in GC_SECURITY", "works", mtls, { "configuration.security": "psk", "env.GC_SECURITY": "mtls" }],
    ["psk in GC_SECURITY beside certificates", "warns", mtls, { "env.GC_SECURITY": "psk" }],
    ["an mtls transport in a psk cluster", "works", mtls, inEntry],
    ["a psk transport in an mtls cluster", "warns", mtls, { "configuration.transport.tcp.security": "psk" }],
    ["a variable over host", "works", psk, { ...everywhere, "env.GC_TRANSPORT_TCP_HOST": "127.0.0.1" }],
    ["a whole entry in a variable, with its own host", "works", file, { ...everywhere, ...onlyHost }],
    ["a whole entry in a variable, without the host", "warns", file, { "env.GC_TRANSPORT_TCP": "{}" }],
    ["a whole entry in a variable, without mtls", "warns", mtls, { ...inEntry, ...onlyHost }],
    ["the cookie as cookieFile", "fails", file, { "configuration.cookieFile": cookie }],
    ["a reference to a vault as GC_COOKIE", "fails", psk, { "env.GC_COOKIE": "op://shop/cluster/cookie" }],
    ["a password as GC_COOKIE_FILE", "fails", psk, { "env.GC_COOKIE_FILE": password }],
    ["a password as keyFile", "fails", mtls, { "env.GC_TRANSPORT_TCP_TLS_KEY_FILE": password }],
    ["the private key as keyFile", "fails", mtls, { "env.GC_TRANSPORT_TCP_TLS_KEY_FILE": key }],
    ["the private key as PGSSLKEY", "fails", postgres, { ...withTls, "env.PGSSLKEY": key }],
    ["a password as PGSSLKEY", "fails", postgres, { ...withTls, "env.PGSSLKEY": password }],
    ["a password beside PGPASSWORD", "works", postgres, { "env.PGPASSWORD": `${password}2` }]
  ]
}

export const disagreements: Readonly<Record<string, ReadonlyArray<Row>>> = {
  layers: [...inCode(layers, "cluster"), ...inLayers()],
  "an observer": [...inCode(observer, "observer"), ...wrappedTransports],
  "join()": inConfiguration("join()"),
  "Configuration.layer": inConfiguration("Configuration.layer")
}
