/** The ratios of gc to its alternatives for links. */
import { ratioOf } from "../report/statistics.ts"
import { atLeast, atMost, type Measurement, type Ratio, type Target } from "../section.ts"

const overWs = "like for like: plain WebSocket, no compression; gc frames its messages inside"
const moleculer = "not alike: Moleculer serializes JSON, and neither encrypts"
const libp2p = "not alike: libp2p encrypts (noise), and gc does not here"
const libp2pSecured = "similar: both encrypt, libp2p with noise in JavaScript, gc with TLS 1.3"
const rpc = "not alike: effect/rpc answers each call, and encodes with a schema"

const sizes = ["64 B", "1 KiB", "16 KiB", "256 KiB"] as const

/** The ratios, those with targets first. */
export const linkRatios = (measurements: ReadonlyArray<Measurement>): ReadonlyArray<Ratio> => {
  const compare = (what: string, unit: string, of: string, to: string, likeForLike: string, target?: Target) => {
    const find = (subject: string) =>
      measurements.find((one) => one.what === what && one.contestant === subject && one.unit === unit)
    return ratioOf(find(of), find(to), { what, likeForLike, ...(target !== undefined && { target }) })
  }
  const oneWay = (size: string, of: string, to: string, likeForLike: string, target?: Target) =>
    compare(`one way, ${size}`, "messages/s", of, to, likeForLike, target)
  const pings = (to: string, likeForLike: string) =>
    compare("ping-pong 64 B, p50", "µs", "gc-tcp-send", to, likeForLike, atMost(1))
  const requests = (to: string, likeForLike: string) =>
    compare("100 requests at a time", "requests/s", "gc-tcp-send", to, likeForLike, atLeast(1))
  const rivals = (of: string, to: string, likeForLike: string) =>
    sizes.flatMap((size) => oneWay(size, of, to, likeForLike, atLeast(size === "64 B" ? 10 : 1)))
  return [
    ...sizes.flatMap((size) => oneWay(size, "gc-ws-send", "ws-send", overWs, atLeast(1))),
    ...oneWay("64 B", "gc-ws-batch", "ws-send", overWs, atLeast(3)),
    ...pings("moleculer", moleculer),
    ...pings("libp2p", libp2p),
    ...requests("moleculer", moleculer),
    ...requests("libp2p", libp2p),
    ...rivals("gc-tcp-send", "moleculer", moleculer),
    ...rivals("gc-tcp-send", "libp2p", libp2p),
    ...rivals("gc-psk-batch", "libp2p", libp2pSecured),
    ...sizes.flatMap((size) => oneWay(size, "gc-tcp-send", "effect-rpc", rpc))
  ]
}
