/** A small client for the JSON API of etcd 3.4 and newer. */

export interface Login {
  readonly url: string
  readonly user?: string | undefined
  readonly password?: string | undefined
}

/** The fields of etcd's replies that this package reads. etcd leaves out a field that is empty, zero or false. */
interface Reply {
  readonly token?: string
  readonly ID?: string
  readonly result?: { readonly TTL?: string }
  readonly succeeded?: boolean
  readonly responses?: ReadonlyArray<{ readonly response_put?: { readonly prev_kv?: object } }>
  readonly kvs?: ReadonlyArray<{ readonly key: string; readonly value?: string }>
}

/** Keys and values are sent in Base64. */
export const encode = (text: string): string => Buffer.from(text).toString("base64")

export const decode = (text: string): string => Buffer.from(text, "base64").toString()

/** The longest reply that is accepted, so that a faulty server can't fill the memory. */
const maxLength = 16_000_000

const textOf = async ({ body, url }: Response): Promise<string> => {
  let text = ""
  for await (const part of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += part
    if (text.length > maxLength) throw new Error(`${url} responded with more than ${maxLength} characters`)
  }
  return text
}

/** etcd hasn't accepted the token, and so hasn't carried out the request. */
class Unauthorised extends Error {}

/**
 * Returns a function that sends one request. If there is a user, it logs in first, and again after any error. If its token has
 * expired, it also repeats the request.
 */
export const connect = ({ password, url, user }: Login) => {
  const base = URL.parse(url.replace(/\/?$/, "/v3/"))
  if (base === null || !/^https?:$/.test(base.protocol) || base.username !== "" || base.password !== "") {
    throw new Error('option "url" is invalid: expected a URL such as http://etcd-1:2379, without a user or password')
  }
  let token: string | undefined

  const send = async (path: string, request: object, signal: AbortSignal): Promise<Reply> => {
    const headers = token === undefined ? {} : { authorization: token }
    const response = await fetch(new URL(path, base), {
      method: "POST",
      body: JSON.stringify(request),
      headers,
      signal
    })
    const text = await textOf(response)
    if (!response.ok) {
      token = undefined
      const message = `${response.url} responded with status ${response.status}: ${text}`
      throw response.status === 401 ? new Unauthorised(message) : new Error(message)
    }
    // Otherwise, the reply of some other server could pass for an empty list.
    if (!text.includes('"header"')) throw new Error(`${response.url} did not respond like etcd; check the url option`)
    return JSON.parse(text) as Reply
  }

  const sendAsUser: typeof send = async (path, request, signal) => {
    if (user !== undefined) token ??= (await send("auth/authenticate", { name: user, password }, signal)).token
    return send(path, request, signal)
  }

  return (path: string, request: object, signal: AbortSignal): Promise<Reply> =>
    sendAsUser(path, request, signal).catch((error: unknown) => {
      if (error instanceof Unauthorised && user !== undefined) return sendAsUser(path, request, signal)
      throw error
    })
}
