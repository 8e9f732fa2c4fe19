import * as Result from "effect/Result"
import * as Address from "../../nodes/Address.ts"

/** Returns the 32 or 128 bits of an IP address, or `undefined` for a host name. */
const bitsOf = (host: string): string | undefined => {
  const whole = Result.getOrUndefined(Address.parse(host.includes(":") ? `tcp://[${host}]:1` : `tcp://${host}:1`))?.host
  if (whole === undefined) return undefined
  const bits = (part: string, radix: number, length: number) =>
    Number.parseInt(part, radix).toString(2).padStart(length, "0")
  if (!whole.includes(":")) {
    const parts = whole.split(".")
    const isAddress = parts.length === 4 && parts.every((part) => /^\d+$/.test(part))
    return isAddress ? parts.map((part) => bits(part, 10, 8)).join("") : undefined
  }
  const [head = [], tail = []] = whole.split("::").map((side) => side.split(":").filter((group) => group !== ""))
  const gap = Array.from({ length: 8 - head.length - tail.length }, () => "0")
  return [...head, ...gap, ...tail].map((group) => bits(group, 16, 16)).join("")
}

/** Parses a network such as "10.20.0.0/16". Returns the test whether an address is in it, or `undefined` if it is invalid. */
export const networkOf = (text: string): ((address: string) => boolean) | undefined => {
  const [, base = "", length = ""] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? []
  const bits = bitsOf(base)
  if (bits === undefined || Number(length) > bits.length) return undefined
  const prefix = bits.slice(0, Number(length))
  return (address) => {
    const own = bitsOf(address.replace(/%.*/, ""))
    return own?.length === bits.length && own.startsWith(prefix)
  }
}
