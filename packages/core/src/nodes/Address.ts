/**
 * Parses and formats the addresses that nodes listen on, such as `tcp://web-1:4370`. The protocol is `tcp`, `tls`,
 * `ws`, `wss`, `memory`, or one that another transport defines.
 *
 * Don't use an address to identify a node. A node can have several addresses, and a different node may use one of them
 * later.
 *
 * @since 0.1.0
 */
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import * as SchemaIssue from "effect/SchemaIssue"
import * as SchemaTransformation from "effect/SchemaTransformation"
import * as parts from "../protocol/wire/addresses.ts"

/**
 * An address, split into its parts. `host` is in lower case, and has no brackets if it is an IPv6 address. `port` is an
 * integer from 0 to 65535. `path` is either empty or starts with `/`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Address {
  readonly protocol: string
  readonly host: string
  readonly port: number
  readonly path: string
}

/**
 * Parses an address of the form `protocol://host:port[/path]`. Put an IPv6 host in brackets. If the address is invalid,
 * the failure is a sentence that explains why.
 *
 * @category constructors
 * @since 0.1.0
 */
export const parse = (text: string): Result.Result<Address, string> => {
  // Truncate the text, because error messages quote it. No valid address is anywhere near this long.
  const address = parts.parseAddress(text.length > 4_096 ? text.slice(0, 4_096) : text)
  return address.ok ? Result.succeed(address.value) : Result.fail(address.reason)
}

/**
 * Parses an address that you know to be valid. Unlike `parse`, it throws an `Error` if the address is invalid.
 *
 * @category constructors
 * @since 0.1.0
 */
export const parseUnsafe = (text: string): Address => Result.getOrThrowWith(parse(text), (reason) => new Error(reason))

/**
 * Builds an address from its parts. You can pass an IPv6 `host` with or without brackets. Throws an `Error` if one of
 * the parts is invalid.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = (protocol: string, host: string, port: number, path = ""): Address =>
  parseUnsafe(parts.formatAddress({ protocol, host, port, path }))

/**
 * Formats an address in its canonical form. Passing the result to `parse` gives you the same parts back.
 *
 * @category conversions
 * @since 0.1.0
 */
export const format = (address: Address): string => parts.formatAddress(address)

/**
 * Checks whether a node could connect to an address. That requires a port other than 0, and a host that isn't a
 * wildcard such as `0.0.0.0`. Nodes only advertise addresses that pass this check.
 *
 * @category guards
 * @since 0.1.0
 */
export const isDialable = (address: Address): boolean => parts.isDialable(address)

/**
 * Checks whether traffic to an address stays on this machine. That is the case for a loopback host (`127.0.0.0/8`,
 * `::1` or `localhost`) and for the `memory` protocol. Host names aren't resolved.
 *
 * @category guards
 * @since 0.1.0
 */
export const isLoopback = (address: Address): boolean => address.protocol === "memory" || parts.isLoopback(address.host)

/**
 * Checks whether a host is a wildcard (`0.0.0.0` or `::`), which stands for every local address. A node can listen on a
 * wildcard, but other nodes can't connect to one.
 *
 * @category guards
 * @since 0.1.0
 */
export const isUnspecified = (host: string): boolean => parts.isUnspecified(host)

const AddressStruct = Schema.Struct({
  protocol: Schema.String,
  host: Schema.String,
  port: Schema.Int,
  path: Schema.String
}).check(
  Schema.makeFilter(
    (address) => {
      const text = format(address)
      const read = parse(text)
      if (Result.isFailure(read)) return read.failure
      return format(read.success) === text
        ? undefined
        : `expected the address in its canonical form, "${format(read.success)}"`
    },
    { identifier: "Address" }
  )
)

/**
 * A schema that decodes a string into an `Address`, and encodes an `Address` as a string.
 *
 * @category schemas
 * @since 0.1.0
 */
export const FromString: Schema.Codec<Address, string> = Schema.String.pipe(
  Schema.decodeTo(
    AddressStruct,
    SchemaTransformation.transformEffect({
      decode: (text: string) =>
        Result.match(parse(text), {
          onSuccess: (address) => Effect.succeed(address),
          onFailure: (reason) => Effect.fail(new SchemaIssue.InvalidValue({ message: reason }, text))
        }),
      encode: (address) => Effect.succeed(format(address))
    })
  )
)
