import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Peer from "@gc/core/Peer"
import * as Plugin from "@gc/core/Plugin"
import * as Config from "effect/Config"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"

const isUrl = (text: string): boolean => /^https?:$/.test(URL.parse(text)?.protocol ?? "")

const options = Field.struct({
  url: Field.text({
    description: 'The URL of a JSON list of addresses, such as `["tcp://10.0.0.7:4370"]`.',
    expected: "a URL such as http://registry.internal/nodes.json",
    read: Result.liftPredicate(isUrl, () => "")
  }),
  interval: Field.positiveDuration({
    description: "The interval between lookups.",
    otherwise: "the cluster's `refreshInterval`"
  }),
  timeout: Field.positiveDuration({ description: "How long one lookup may take.", default: "5 seconds" })
})

export type Options = Field.Given<typeof options.fields>

const List = Schema.fromJsonString(Schema.Array(Address.FromString).check(Schema.isMaxLength(1_024)))

/** The largest response that is accepted, so that a faulty server can't fill the memory. */
const maxBytes = 100_000

const read = async (url: string, signal: AbortSignal): Promise<string> => {
  const response = await fetch(url, { signal })
  if (!response.ok) throw new Error(`${url} responded with status ${response.status}`)
  let text = ""
  for await (const part of response.body!.pipeThrough(new TextDecoderStream())) {
    text += part
    if (text.length > maxBytes) throw new Error(`${url} responded with more than ${maxBytes} bytes`)
  }
  return text
}

export const make = (given: Options): Effect.Effect<Discovery.Source, Discovery.DiscoveryError> =>
  Effect.map(Discovery.readOptions("example", options, given), ({ interval, timeout, url }) =>
    Discovery.poll({
      name: "example",
      interval,
      timeout,
      lookup: () =>
        Effect.tryPromise((signal) => read(url, signal)).pipe(
          Effect.flatMap(Schema.decodeEffect(List)),
          Effect.map((addresses) => addresses.map(Peer.fromAddress))
        )
    })
  )

export const layer = (options: Options): Layer.Layer<Discovery.Discovery, Discovery.DiscoveryError> =>
  Layer.effect(Discovery.Discovery, make(options))

export const layerConfig = (
  options: Config.Wrap<Options>
): Layer.Layer<Discovery.Discovery, Discovery.DiscoveryError | Config.ConfigError> =>
  Layer.effect(Discovery.Discovery, Effect.flatMap(Config.unwrap(options), make))

export const plugin: Plugin.DiscoveryPlugin<Options> = Plugin.discovery({ key: "example", options, layer })
