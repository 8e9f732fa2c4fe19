/**
 * Floods a multicast group with junk: `node flood.ts PORT GROUP INTERFACE PACKETS_PER_SECOND MILLIS`. It waits for a beacon in the group,
 * then sends in turn: noise, the head of the beacon with noise, the beacon with one bit changed, and the beacon unchanged. At the end it
 * prints the number of packets sent.
 */
import { now } from "@gc/harness/clock"
import { randomBytes } from "node:crypto"
import { createSocket } from "node:dgram"

const [port = "", group = "", networkInterface = "", rate = "", millis = ""] = process.argv.slice(2)

/** The length of the head of a beacon: magic, suite, cluster tag and key label. */
const headBytes = 16

/** The timeout for a beacon, in milliseconds. */
const beaconTimeout = 10_000

/** The maximum of packets at once. After a late timer, a larger burst would not fit into the buffer of a socket. */
const maxBurst = 400

let beacon: Buffer | undefined
let sent = 0

const kinds: ReadonlyArray<() => Buffer> = [
  () => randomBytes(170),
  () => Buffer.concat([(beacon ?? randomBytes(headBytes)).subarray(0, headBytes), randomBytes(154)]),
  () => {
    const changed = Buffer.from(beacon ?? randomBytes(170))
    const index = Math.floor(Math.random() * changed.length)
    changed[index] = (changed[index] ?? 0) ^ 1
    return changed
  },
  () => beacon ?? randomBytes(170)
]

const listener = createSocket({ type: "udp4", reuseAddr: true })
const socket = createSocket("udp4")

const flood = (): void => {
  socket.setMulticastInterface(networkInterface)
  const began = now()
  const sendDue = (): void => {
    const passed = now() - began
    if (passed >= Number(millis)) {
      process.stdout.write(`${sent}\n`)
      socket.close()
      return
    }
    const due = Math.min((passed / 1_000) * Number(rate) - sent, maxBurst)
    for (let index = 0; index < due; index++) socket.send(kinds[sent++ % kinds.length]!(), Number(port), group)
    setTimeout(sendDue, 2)
  }
  sendDue()
}

setTimeout(() => process.exit(1), Number(millis) + beaconTimeout).unref()

listener.bind(Number(port), () => {
  listener.addMembership(group, networkInterface)
  listener.once("message", (message) => {
    beacon = message
    listener.close()
    socket.bind(0, networkInterface, flood)
  })
})
