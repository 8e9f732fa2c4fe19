/** The records that the resolver can look up, and its answers. */

/** The DNS record types that the resolver can look up. */
export type RecordType = "A" | "AAAA" | "PTR" | "SRV"

/**
 * An SRV record, as defined in RFC 2782. The target is in lower case and has no trailing dot. An empty target, written
 * as `.` in the zone, means that the service is not available.
 */
export interface Srv {
  readonly target: string
  readonly port: number
  readonly priority: number
  readonly weight: number
}

/**
 * Maps each record type to the type of its value, which is an address, a host name or an `Srv`. An IPv6 address is
 * spelled as in RFC 5952 section 4, so it is hexadecimal even if it contains an IPv4 address.
 */
interface Records {
  readonly A: string
  readonly AAAA: string
  readonly PTR: string
  readonly SRV: Srv
}

/**
 * The result of looking up one record type for one name.
 *
 * - `outcome` is `Found` if there are records, `NoData` if the name exists but has no records of this type, and
 *   `NoName` if the name doesn't exist (NXDOMAIN).
 * - `asked` is the name that was looked up, including any search domain. `name` is the final name after following
 *   aliases.
 * - `records` are in the order in which the server sent them, which can change from one query to the next.
 * - `additional` contains any addresses of other names that the server included in its response.
 * - `ttl` is the lowest TTL among the records and aliases, in seconds. It is absent if there are no records.
 */
export interface Answer<Type extends RecordType = RecordType> {
  readonly type: Type
  readonly outcome: "Found" | "NoData" | "NoName"
  readonly asked: string
  readonly name: string
  readonly records: ReadonlyArray<Records[Type]>
  readonly additional: ReadonlyArray<Additional>
  readonly ttl: number | undefined
  readonly server: string
}

/**
 * An address that a server included in its response, for a name other than the one you asked for. `ttl` is in seconds.
 */
interface Additional {
  readonly name: string
  readonly type: "A" | "AAAA"
  readonly address: string
  readonly ttl: number
}
