/** The responses of DNS servers, and resolv.conf. */
import { type Answer, encode } from "dns-packet"
import * as fc from "fast-check"
import { ok } from "node:assert"
import { isIP } from "node:net"
import { dnsFraming, dnsMessage, resolvConf } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { bytes, few, struct, u16, u8, word } from "../values.ts"

const question = { name: "web.shop", type: "SRV" } as const
const domain = few(word, 1).map((labels) => labels.join("."))
const ipv4 = fc.tuple(u8, u8, u8, u8).map((parts) => parts.join("."))
const record = <Data>(type: string, data: fc.Arbitrary<Data>) =>
  struct({ type: fc.constant(type), name: fc.constant(question.name), ttl: fc.nat(), data })
const records = few(
  fc.oneof(
    record("A", ipv4),
    record("AAAA", fc.constantFrom("::1", "fe80::1:2")),
    record("CNAME", domain),
    record("PTR", domain),
    record("SRV", struct({ target: domain, port: u16, priority: u16, weight: u16 }))
  )
)

export const dns = [
  parser({
    name: "dns",
    values: struct({ answers: records, additionals: records }),
    encode: ({ additionals, answers }) =>
      encode({
        type: "response",
        id: 7,
        questions: [question],
        answers: answers as Array<Answer>,
        additionals: additionals as Array<Answer>
      }),
    decode: (input) => {
      const response = dnsMessage.decodeResponse(input, 7, question)
      return typeof response === "string" ? refused : { answers: response.answers, additionals: response.additionals }
    },
    expected: (response) => response,
    // The types of records that dns-packet reads and gc ignores.
    words: [2, 6, 13, 15, 16, 41, 43, 46, 47, 48, 50].map((type) => String.fromCharCode(0, type))
  }),
  parser<Buffer>({
    name: "dns-tcp",
    values: fc
      .tuple(bytes, fc.oneof(fc.nat(600), fc.constantFrom(0, 255, 256, 0xffff)))
      .map(([part, length]) => Buffer.alloc(length, part.length === 0 ? 0 : part)),
    encode: dnsFraming.withLength,
    isStream: true,
    decode: (_, chunks) => {
      const first = new dnsFraming.FirstMessage()
      for (const chunk of chunks.filter(({ length }) => length > 0)) {
        const message = first.push(chunk)
        if (message !== undefined) return message
        ok(first.received < 2 + 0xffff, `${first.received} bytes are buffered`)
      }
      return refused
    }
  }),
  parser({
    name: "resolv.conf",
    values: struct({ servers: few(ipv4, 1), search: few(domain), ndots: fc.nat(15) }),
    encode: ({ ndots, search, servers }) =>
      [...servers.map((host) => `nameserver ${host}`), `search ${search.join(" ")}`, `options ndots:${ndots}`].join(
        "\n"
      ),
    decode: (input) => {
      const { attempts, ndots, nextServerDelay, search, servers } = resolvConf.parseResolvConf(input.toString())
      const amounts = { servers: servers.length, search: search.length, ndots, nextServerDelay, attempts }
      for (const [key, max] of Object.entries(resolvConf.limits)) ok(amounts[key as keyof typeof amounts] <= max, key)
      ok(servers.length > 0 && servers.every(({ host }) => isIP(host) !== 0), "no valid server")
      return { servers: servers.map(({ host }) => host), search, ndots }
    },
    words: ["\n", "\r\n", " ", "\t", "#", ".", "99", "\ndomain ", " timeout:", " attempts:", " rotate", "::1"]
  })
]
