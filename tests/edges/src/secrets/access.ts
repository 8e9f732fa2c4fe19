/** The options that decide who can connect to a node, and which nodes an observer trusts. */
import {
  asObserver,
  type Guard,
  type Kind,
  local,
  own,
  probeOf,
  type Reader,
  readers,
  secondArgument,
  tlsFilesIn,
  tlsOf,
  withLayers
} from "./nodes.ts"
import { cookie, pem, type Scene } from "./scene.ts"
import type { SetUp } from "./setUp.ts"

/** Some options of a node and of its transport. Each of them is tried, and so is each of their parts. */
interface Access {
  readonly guard: Guard
  readonly kind?: Kind
  readonly node: (scene: Pick<Scene, "file">) => object
  readonly inCode?: object
  readonly inFile?: (scene: Pick<Scene, "file">) => object
}

const shared = { host: local.host, security: "psk", pskFallback: false }
const ofWs = { ...shared, allowedOrigins: ["https://app.example.org"] }
const certificates: Access = {
  guard: "mtls",
  node: () => ({ security: "mtls" }),
  inCode: { tls: tlsOf("node-a") },
  inFile: (scene) => ({ tls: tlsFilesIn(scene) })
}

export const accesses = {
  "a cookie": { guard: "psk", node: () => ({ cookie, allowPlaintext: false }), inCode: shared, inFile: () => shared },
  "a cookie over WebSocket": { guard: "psk", kind: "ws", node: () => ({ cookie }), inCode: ofWs, inFile: () => ofWs },
  "a list of cookies": { guard: "psk", node: () => ({ cookie: [{ label: "k0", cookie }] }) },
  "a cookie file": { guard: "psk", node: (scene) => ({ cookieFile: scene.file("cookie", cookie) }) },
  certificates,
  "certificates over WebSocket": { ...certificates, kind: "ws" },
  "the roots of a proxy": {
    guard: "plain",
    kind: "ws",
    node: () => ({ cookie, security: "plain" }),
    inCode: { ca: pem("ca.pem") },
    inFile: (scene) => ({ caFile: scene.file("ca.pem", pem("ca.pem")) })
  }
} satisfies Record<string, Access>

const withoutFiles = { file: () => "" }

/** Returns the paths of everything in an object of options. */
const pathsIn = (options: object = {}, prefix: string): Array<string> =>
  Object.entries(options).flatMap(([key, value]) => {
    const hasParts = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype
    return [`${prefix}.${key}`, ...(hasParts ? pathsIn(value, `${prefix}.${key}`) : [])]
  })

/** Only observers try the options of a transport as a whole, because a node that loses them listens on a fixed port. */
export const layers = ({ guard, inCode, kind = "tcp", node }: Access): SetUp => ({
  options: (scene) => ({ cluster: { ...own, ...node(scene) }, transport: { ...local, ...inCode } }),
  paths: ["cluster", ...pathsIn(node(withoutFiles), "cluster"), ...pathsIn(inCode, "transport")],
  start: withLayers(kind, guard)
})

export const observer = ({ guard, inCode = {}, kind = "tcp", node }: Access): SetUp => ({
  options: (scene) => ({ observer: { cluster: own.cluster, ...node(scene) }, transport: inCode }),
  paths: ["observer", "transport", ...pathsIn(node(withoutFiles), "observer"), ...pathsIn(inCode, "transport")],
  start: asObserver(kind, guard)
})

/** As on a platform, the variables are enough to start a node, even if it loses its whole configuration. */
export const configured = (reader: Reader, { guard, inFile, kind = "tcp", node }: Access): SetUp => ({
  options: (scene) => ({
    env: {
      GC_CLUSTER: own.cluster,
      GC_DISCOVERY_STATIC: '{"nodes":[]}',
      [`GC_TRANSPORT_${kind.toUpperCase()}_PORT`]: "0"
    },
    configuration: { ...own, ...node(scene), transport: { [kind]: { ...local, ...inFile?.(scene) } } }
  }),
  paths: [
    "configuration",
    ...pathsIn({ ...node(withoutFiles), transport: { [kind]: { ...inFile?.(withoutFiles) } } }, "configuration")
  ],
  start: async (scene, options) => probeOf(kind, guard, await readers[reader](scene, options))
})

const admit = ({ name }: { name: string }): boolean => name === "b@b.test"
const joining = configured("join()", { guard: "admit", node: () => ({ cookie }) })

export const accessSetUps: Readonly<Record<string, SetUp>> = {
  ...Object.fromEntries(
    Object.entries(accesses).flatMap(([name, access]) => [
      [`layers with ${name}`, layers(access)],
      [`an observer with ${name}`, observer(access)],
      [`join() with ${name}`, configured("join()", access)],
      [`Configuration.layer with ${name}`, configured("Configuration.layer", access)]
    ])
  ),
  "layers with admit": layers({ guard: "admit", node: () => ({ cookie, admit }) }),
  "join() with admit": {
    ...joining,
    options: (scene) => ({ ...joining.options(scene), second: { ...secondArgument(scene), admit, environment: true } }),
    paths: ["second", "second.admit", "second.environment"]
  }
}
