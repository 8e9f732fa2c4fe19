/** The requests and answers of procedures (GC/1 section 11.2). */

/** The first byte of an answer. */
export const outcome = { value: 0, error: 1 } as const

/** The headers that a caller passes. JSON leaves out those that are `undefined`. */
export type Headers = Readonly<Record<string, string | undefined>>

/** What a request says beside its message. */
export interface Head {
  readonly headers?: Headers | undefined
  /** Whether the caller reads parts. */
  readonly stream?: true | undefined
}

export interface Request {
  readonly message: unknown
  readonly headers: Readonly<Record<string, string>>
  readonly isStream: boolean
}

/** An upper bound on the size of an answer's header, in bytes. */
export const answerOverhead = 32

/** The detail of the refusal that a caller gets for a stream that it hasn't asked for. */
export const unexpectedStream = "the answer is a stream; read it with cluster.stream()"

const utf8 = new TextDecoder("utf-8", { fatal: true })

/** Reads a message, a result, an error or a part. An empty body stands for `undefined`. */
export const decode = (body: Uint8Array): { readonly value: unknown } | { readonly why: string } => {
  try {
    return { value: body.length === 0 ? undefined : JSON.parse(utf8.decode(body)) }
  } catch {
    return { why: "it is not valid JSON" }
  }
}

/** Reads the value or the error of an answer. */
export const decodeAnswer = (first: number, body: Uint8Array): ReturnType<typeof decode> =>
  first > outcome.error ? { why: `it has the unknown outcome ${first}` } : decode(body)

export const isHeaders = (given: unknown): given is Headers =>
  typeof given === "object" &&
  given !== null &&
  !(Symbol.iterator in given) &&
  Object.values(given).every((value) => typeof value === "string" || value === undefined)

/** Writes `01 · JSON · 0a`. No JSON text begins with the first byte, and `JSON.stringify` never writes the last. */
export const encodeHead = (head: Head): string => `\u0001${JSON.stringify(head)}\n`

/** Puts the head before the message, unless the server publishes its name with a value that says that it can't read one. */
export const requestFor = (version: string, head: string, message: string): string =>
  head !== "" && Number(version) >= 3 ? head + message : message

const absent: PropertyDescriptor = { value: undefined, writable: true, configurable: true }

/** Hides the inherited property that could pass for a header. Without a prototype, apps would lose `hasOwnProperty` and `deepStrictEqual`. */
const withoutConstructor = (headers: Headers): Request["headers"] =>
  (Object.hasOwn(headers, "constructor")
    ? headers
    : Object.defineProperty(headers, "constructor", absent)) as Request["headers"]

const noHeaders: Request["headers"] = Object.freeze(withoutConstructor({}))

/** Reads a request with or without a head. Returns the reason if it can't. */
export const decodeRequest = (body: Uint8Array): Request | string => {
  const start = body[0] === 0x01 ? body.indexOf(0x0a) + 1 : 0
  const message = decode(start === 0 ? body : body.subarray(start))
  if ("why" in message) return message.why
  if (start === 0) return { message: message.value, headers: noHeaders, isStream: false }
  const head = decode(body.subarray(1, start))
  if ("why" in head) return head.why
  const { headers, stream } = Object(head.value) as Head
  return {
    message: message.value,
    headers: isHeaders(headers) ? withoutConstructor(headers) : noHeaders,
    isStream: stream === true
  }
}
