import { type Parsed, parsed, refused, utf8 } from "./bytes.ts"
import { bracketed, parseHost, relative, unbracketed } from "./hosts.ts"
import { hideCredentials } from "./credentials.ts"

/** The longest node name, in bytes (GC/1 section 1). */
export const maxNodeNameBytes = 255

/** The longest cluster name, in bytes of UTF-8 (GC/1 section 1). */
export const maxClusterNameBytes = 64

/** The parts of a node name. */
export interface NodeNameParts {
  /** The canonical name, `basename@host`. Names are compared by it, byte by byte. */
  readonly name: string
  readonly basename: string
  /** In lower case, without a dot at its end; an IPv6 literal without its brackets. */
  readonly host: string
}

const printable = /^[\x21-\x7e]*$/

/**
 * Parses a node name, `basename@host` (GC/1 section 1): printable ASCII, at most 255 bytes, exactly one `@`, no empty
 * part.
 *
 * The canonical name has its host in lower case without a dot at its end, and an IPv6 host in brackets: `A@Web-1.`
 * becomes `A@web-1`, and `a@::1` becomes `a@[::1]`.
 */
export const parseNodeName = (text: string): Parsed<NodeNameParts> => {
  if (!printable.test(text)) return refused("a node name can only contain printable ASCII characters, and no spaces")
  const [basename = "", hostText, ...rest] = text.split("@")
  if (hostText === undefined || rest.length > 0)
    return refused(`"${hideCredentials(text)}" must have the form basename@host, with exactly one "@"`)
  if (basename === "") return refused(`"${text}" is missing the basename before the "@"`)
  const host = parseHost(hostText)
  if (!host.ok) return refused(`"${hideCredentials(text)}": ${host.reason}`)
  const name = `${basename}@${bracketed(relative(host.value))}`
  if (name.length > maxNodeNameBytes)
    return refused(`a node name can be at most ${maxNodeNameBytes} bytes long, but this one has ${name.length}`)
  return parsed({ name, basename, host: relative(host.value) })
}

/** The canonical form of a node name. Any other string is returned unchanged. */
export const canonicalName = (text: string): string => {
  const name = parseNodeName(text)
  return name.ok ? name.value.name : text
}

/** Whether two strings name the same node. */
export const isSameName = (left: string, right: string): boolean =>
  left === right || canonicalName(left) === canonicalName(right)

/** Whether a string is a node name in its canonical form, as it has to be on the wire. */
export const isNodeName = (text: string): boolean => {
  const name = parseNodeName(text)
  return name.ok && name.value.name === text
}

/** The part of a node name before the `@`. */
export const basenameOf = (name: string): string => name.slice(0, name.lastIndexOf("@"))

/** The host of a node name, an IPv6 literal without its brackets. */
export const hostOf = (name: string): string => unbracketed(name.slice(name.lastIndexOf("@") + 1))

/**
 * Parses a cluster name (GC/1 section 1): 1 to 64 bytes of UTF-8 without NUL. The result is in Unicode normal form C.
 */
export const parseClusterName = (text: string): Parsed<string> => {
  if (!text.isWellFormed()) return refused("a cluster name must be well-formed Unicode")
  const cluster = text.normalize("NFC")
  const length = utf8(cluster).length
  if (length === 0) return refused("the cluster name is empty")
  if (length > maxClusterNameBytes)
    return refused(`a cluster name can be at most ${maxClusterNameBytes} bytes long, but this one has ${length}`)
  if (cluster.includes("\0")) return refused("a cluster name must not contain a NUL character")
  return parsed(cluster)
}
