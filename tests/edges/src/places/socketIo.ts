/** The places in the adapter for socket.io. */
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import { createServer } from "node:http"
import { Server } from "socket.io"
import { ignore } from "../awkward.ts"
import { expectThat } from "../checks.ts"
import type { NodeScene } from "../nodeScene.ts"
import { type Place, type Places, placesOn } from "../place.ts"

const { argument, options } = placesOn<NodeScene>()

/** Runs something between a server on `a` and one on `b`, which don't listen. Then checks that they still reach each other. */
const between = async (scene: NodeScene, operation: (from: Server, to: Server) => unknown): Promise<void> => {
  const [from, to] = [scene.a, scene.b].map(
    (cluster) => new Server(createServer(), { adapter: createAdapter(cluster), serveClient: false })
  ) as [Server, Server]
  await scene.advance(100)
  await scene.settle(() => operation(from, to))
  await scene.advance(100)
  let hasArrived = false
  to.on("again", () => (hasArrived = true))
  from.serverSideEmit("again")
  expectThat(await scene.until(() => hasArrived), "broken", "the servers no longer reach each other")
  await scene.settle(() => Promise.all([from.close(), to.close()]))
}

const sent = (operation: (from: Server, to: Server, value: never) => unknown): Place<NodeScene> => ({
  value: (scene, value) => between(scene, (from, to) => operation(from, to, value))
})

/** The parser of socket.io encodes a packet for clients, as it does without an adapter. */
const forClients = /shared parts|sparse array|long string|large (Buffer|Float64Array)/

export const socketIoPlaces: Places<NodeScene> = {
  "the cluster of createAdapter": argument((_, cluster) => createAdapter(cluster)),
  ...options("createAdapter", ["channel"], ({ a }, given) => createAdapter(a, given)),
  "the server of relaySessions": argument(({ a }, io) => relaySessions(a, io)),
  "a broadcast of socket.io": { ...sent((from, _, value) => from.emit("news", value)), except: forClients },
  "a room of socket.io": sent((from, _, room) => from.socketsJoin([room])),
  "a message of serverSideEmit": sent((from, _, value) => from.serverSideEmit("news", value)),
  "a reply to serverSideEmit": sent((from, to, value) => {
    to.on("news", (reply: (value: unknown) => void) => {
      try {
        reply(value)
      } catch {
        // A reply that can't be encoded throws where the app sends it.
      }
    })
    from.serverSideEmit("news", ignore)
  }),
  "a listener of serverSideEmit": {
    isListener: true,
    only: "throws",
    callback: async (scene, actor) => {
      await between(scene, (from, to) => (to.on("news", actor.as(ignore, {})), from.serverSideEmit("news")))
      actor.calm()
    }
  }
}
