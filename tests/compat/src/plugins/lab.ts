/** The plugin from the guide "Write a transport". */
import { Field, Plugin, Transport } from "@gc/core"
import { Layer } from "effect"
import { make } from "./sockets.ts"

const options = Field.struct({
  host: Field.text({
    description: "The address to listen on.",
    expected: "an IP address"
  }),
  port: Field.bindPort({ description: "The port to listen on.", default: 0 })
})

type Options = Field.Given<typeof options.fields>

export const layer = ({ host, port = 0 }: Options) => Layer.succeed(Transport.Transport, make({ host, port }))

export const plugin = Plugin.transport({ key: "lab", options, layer })
