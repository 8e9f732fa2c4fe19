/** The places in the Effect API. */
import * as ClusterCache from "@gc/cache"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Leader from "@gc/core/Leader"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import * as Presence from "@gc/core/Presence"
import * as Readiness from "@gc/core/Readiness"
import * as Topics from "@gc/core/Topics"
import { Transport } from "@gc/core/Transport"
import * as ClusterReactivity from "@gc/reactivity"
import * as Registry from "@gc/registry"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { SimulatedNetwork } from "@gc/testkit"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Reactivity from "effect/reactivity/Reactivity"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { types } from "node:util"
import { ignore } from "../awkward.ts"
import { expectThat, maxMessageSize } from "../checks.ts"
import type { EffectScene, Step } from "../effectScene.ts"
import { type Actor, type Place as AnyPlace, type Places, placesOn } from "../place.ts"

type Place = AnyPlace<EffectScene>

const { argument, each, keyed, options } = placesOn<EffectScene>()

const step = (operation: (value: never) => Step<unknown>): Place =>
  argument((scene, value) => scene.on("a", operation(value)))

const onCluster = (operation: (cluster: Cluster.Service, value: never) => Step<unknown>): Place =>
  step((value) => Cluster.Cluster.use((cluster) => operation(cluster, value)))

/** Turns the callback under test into one that returns an effect. What it rejects with becomes the error of that effect. */
const effectOf = (actor: Actor, ordinary?: unknown): (() => Effect.Effect<never, unknown>) => {
  const act = actor.as(() => ordinary, {})
  return () => {
    const result: unknown = act()
    if (!types.isPromise(result)) return Effect.succeed(result as never)
    return Effect.callback((resume) => {
      result.then(
        () => resume(Effect.succeed(ordinary as never)),
        (error: unknown) => resume(Effect.fail(error))
      )
    })
  }
}

/** A place in a function that gc calls again and again, whatever it has done before. */
const repeated = (
  begin: (scene: EffectScene, act: () => Effect.Effect<never, unknown>) => Promise<unknown>,
  ordinary?: unknown
): Place => ({
  callback: async (scene, actor) => {
    await begin(scene, effectOf(actor, ordinary))
    const goesOn = actor.kind === "throws" || actor.kind === "rejects"
    expectThat(await scene.until(() => actor.calls > (goesOn ? 2 : 0)), "broken", "gc no longer calls the function")
    actor.calm()
  }
})

/** `Schema.Unknown` follows every getter to find out whether a value is JSON. */
const endless = /getters never end/

/** Effect's binary format converts a value in the schema, so gc only learns its size afterwards. */
const large = /getters never end|shared parts|sparse array|long string|large (Buffer|Float64Array)|long message|an ORM/

/** Effect joins the items of a header before gc gets it. */
const joined = /sparse array/

const messageSchemas: Readonly<Record<string, Schema.Codec<unknown, unknown>>> = {
  "any value": Schema.Unknown,
  text: Schema.String,
  "a date or any value": Schema.Union([Schema.Date, Schema.Unknown])
}

const read = <A, E>(stream: Stream.Stream<A, E>, onItem: () => void) =>
  Effect.forkScoped(Stream.runForEach(stream, () => Effect.sync(onItem)))

type Medium = (
  name: string,
  schema: Schema.Codec<unknown, unknown>
) => { readonly sender: Step<(message: unknown) => Step<unknown>>; readonly messages: Step<Stream.Stream<unknown>> }

const media: Readonly<Record<string, Medium>> = {
  Channel: (name, schema) => ({
    sender: Effect.map(Channel.make(name, schema), ({ broadcast }) => broadcast),
    messages: Effect.map(Channel.make(name, schema), ({ messages }) => messages)
  }),
  Topics: (name, schema) => ({
    sender: Effect.map(Topics.make(name, schema), (topics) => (message: unknown) => topics.publish("x", message)),
    messages: Effect.flatMap(Topics.make(name, schema), (topics) => topics.subscribe("x"))
  }),
  Presence: (name, schema) => ({
    sender: Effect.map(Presence.make(name, schema), (presence) => (value: unknown) => presence.publish("x", value)),
    messages: Effect.map(Presence.make(name, schema), ({ changes }) => changes)
  })
}

/** Sends a message from `a` to `b`, and checks that an ordinary one arrives after it. */
const sendTwice = async (scene: EffectScene, medium: ReturnType<Medium>, first: unknown, calm = ignore) => {
  let arrivals = 0
  const send = await scene.open("a", medium.sender)
  await scene.open(
    "b",
    Effect.flatMap(medium.messages, (messages) => read(messages, () => arrivals++))
  )
  await scene.advance(100)
  await scene.settle(() => scene.on("a", send(first)))
  await scene.advance(100)
  calm()
  arrivals = 0
  await scene.settle(() => scene.on("a", send("again")))
  expectThat(await scene.until(() => arrivals > 0), "broken", "later messages no longer arrive")
}

const anything = { payload: Schema.Unknown, success: Schema.Unknown, error: Schema.Unknown }
const Work = RpcGroup.make(Rpc.make("work", anything), Rpc.make("items", { ...anything, stream: true }))
type Clients = ClusterRpc.Clients<RpcGroup.Rpcs<typeof Work>>

interface Format {
  readonly server: ReturnType<typeof Procedures.layerServer<RpcGroup.Rpcs<typeof Work>>>
  readonly clients: Step<Clients>
  readonly except: RegExp
}

const formats: Readonly<Record<string, Format>> = {
  ClusterRpc: {
    server: ClusterRpc.layerServer("work", Work),
    clients: ClusterRpc.makeClients("work", Work),
    except: large
  },
  Procedures: { server: Procedures.layerServer(Work), clients: Procedures.makeClients(Work), except: endless }
}

/** Serves `work` on `b`, and calls it from `a`. A call has no timeout of its own, so it only settles if gc answers it. */
const calling = async (
  scene: EffectScene,
  { clients, server }: Format,
  call: (clients: Clients) => Step<unknown>,
  work: () => Effect.Effect<unknown, unknown> = () => Effect.succeed(1)
): Promise<void> => {
  const items = () => Stream.fromEffect(work())
  await scene.open("b", Layer.build(Layer.provide(server, Work.toLayer({ work, items }))))
  await scene.settle(() => scene.on("a", Effect.flatMap(clients, call)))
}

class Handled extends Context.Service<Handled, never>()("Handled") {}

const everySecond = { cron: "* * * * * *", settle: 0, catchUp: 2_000 }
const onB = (scene: EffectScene, layer: Layer.Layer<never, unknown, Cluster.Cluster>) =>
  scene.open("b", Layer.build(layer))

/** Starts a third node, which is alone on a network of its own. */
const alone = (given: unknown, discovery: Discovery.Source = Discovery.empty): Step<unknown> =>
  Effect.flatMap(SimulatedNetwork.make(), (network) =>
    Cluster.make(given as never).pipe(
      Effect.provideService(Transport, network.transport("c", { port: 4370 })),
      Effect.provideService(Discovery.Discovery, discovery)
    )
  )

const own = { cluster: "edges", node: "node@c", cookie: `hex:${"5a".repeat(32)}`, maxMessageSize }

const reactivity = Effect.map(Layer.build(ClusterReactivity.layer()), Context.get(Reactivity.Reactivity))

/** A place in the stream of a discovery, on a node of its own. */
const looking = (use: (value: never, context: Discovery.DiscoveryContext) => Stream.Stream<Discovery.Lookup>) =>
  step((value) => {
    const looks = (context: Discovery.DiscoveryContext) => Stream.concat(use(value, context), Stream.never)
    return Effect.andThen(alone(own, Discovery.make({ name: "own", looks })), Effect.sleep(100))
  })

/** A place in the life of a started key. `startWith` returns the `start` that contains the callback. */
const ofStartedKey = (
  startWith: (callback: () => Effect.Effect<never, unknown>) => Registry.Start<unknown, unknown, unknown>
) =>
  repeated(async (scene, callback) => {
    const { call, serve } = await scene.open("a", Registry.make<unknown, unknown, unknown>("starts"))
    await scene.open("a", serve(startWith(callback), { idleTimeout: 10, stopTimeout: 100 }))
    const callEach = Effect.forEach(["one", "two", "three"], (key) => Effect.exit(call(key, 1, { timeout: 100 })))
    await scene.open("a", Effect.forkScoped(callEach))
  })

export const effectPlaces: Places<EffectScene> = {
  ...each(media, (name, medium) => ({
    [`the name of ${name}`]: step((given) => medium(given, Schema.String).sender),
    ...each(messageSchemas, (kind, schema) => ({
      [`a message of ${name} for ${kind}`]: {
        ...(schema !== Schema.String && { except: endless }),
        value: (scene, message) => sendTwice(scene, medium(`news${scene.uses}`, schema), message)
      }
    })),
    ...each({ sender: 0, receiver: 1 }, (side, index) => ({
      [`the ${side}'s schema in ${name}`]: {
        only: "throws",
        callback: (scene, actor) => {
          const schemas = [Schema.String, Schema.String]
          schemas[index] = Schema.String.check(Schema.makeFilter(actor.as(() => true, {})))
          const [from, to] = schemas.map((schema) => medium(`news${scene.uses}`, schema))
          return sendTwice(scene, { ...to, sender: from?.sender } as never, "first", () => actor.calm())
        }
      }
    }))
  })),
  "the receiver of Channel.send": step((node) =>
    Effect.flatMap(Channel.make("other", Schema.String), ({ send }) => send(node, "x"))
  ),
  "a message of Channel.bytes": step((bytes) => Effect.flatMap(Channel.bytes("bytes"), (to) => to.broadcast(bytes))),
  "the batch of sendAll": onCluster(({ openSender, self }, batch) =>
    Effect.flatMap(openSender("bytes"), ({ sendAll }) => sendAll(self.name, batch))
  ),
  "a message of Topics.bytes": step((bytes) => Effect.flatMap(Topics.bytes("bytes"), (to) => to.publish("x", bytes))),
  "the topic of Topics.subscribe": step((topic) => Effect.flatMap(Topics.bytes("bytes"), (to) => to.subscribe(topic))),
  "the name of Presence.group": step((name) =>
    Effect.flatMap(Presence.make("other", Schema.String), ({ group }) => group(name).publish("key", "x"))
  ),
  "the key of Presence.publish": step((key) =>
    Effect.flatMap(Presence.make("other", Schema.String), ({ get, publish }) =>
      Effect.andThen(get(key), publish(key, "x"))
    )
  ),
  "the handler of Channel.Service": repeated(async (scene, act) => {
    const News = Channel.Service<Handled>()("Handled", { name: "handled", schema: Schema.String })
    await onB(scene, Layer.provide(News.layerHandler(act), News.layer))
    const { broadcast } = await scene.open("a", Channel.make("handled", Schema.String))
    await scene.open("a", Effect.forEach(["1", "2", "3"], broadcast))
  }),
  "the handler of Topics.Service": repeated(async (scene, act) => {
    const News = Topics.Service<Handled>()("Handled", { name: "handled", schema: Schema.String })
    await onB(scene, Layer.provide(News.layerHandler("x", act), News.layer))
    const topics = await scene.open("b", Topics.make("handled", Schema.String))
    for (const message of ["1", "2", "3"]) await scene.open("b", topics.publish("x", message))
  }),

  ...each(formats, (name, format) => {
    const sent = (call: (clients: Clients, value: never) => Step<unknown>, except?: RegExp): Place => ({
      ...(except && { except }),
      value: (scene, value) => calling(scene, format, (clients) => call(clients, value))
    })
    return {
      [`the payload of ${name}`]: sent(({ any }, payload) => any.work(payload), format.except),
      [`the node of ${name}`]: sent(({ to }, node) => to(node).work(1)),
      [`the key of ${name}`]: sent((clients, key) => clients.for(key).work(1)),
      [`a header of ${name}`]: sent(({ any }, tenant) => RpcClient.withHeaders(any.work(1), { tenant }), joined),
      [`an item of ${name}`]: {
        except: format.except,
        value: (scene, item) =>
          calling(
            scene,
            format,
            ({ any }) => Stream.runDrain(any.items(1)),
            () => Effect.succeed(item)
          )
      },
      [`a handler of ${name}`]: {
        // A defect is not the schema's business, so the promise applies to all of them.
        // Effect's server throws if it can't check whether a result is a `Deferred`.
        except: RegExp(`^(returns|rejects).*(${format.except.source})|^returns a revoked proxy`),
        callback: async (scene, actor) => {
          const limit = actor.kind === "waits" ? 5_000 : Infinity
          await calling(scene, format, ({ any }) => Effect.timeout(any.work(1), limit), effectOf(actor))
          actor.calm()
        }
      }
    }
  }),
  "the name of a group": step((name) => ClusterRpc.makeClients(name, Work)),

  "the metadata of Cluster": onCluster(({ updateMetadata }, metadata) => updateMetadata(metadata)),
  "an entry of the metadata of Cluster": onCluster(({ updateMetadata }, role) => updateMetadata({ role })),
  "the key of Cluster.annotate": onCluster(({ annotate }, key) => annotate(key, "x")),
  "the value of Cluster.annotate": onCluster(({ annotate }, value) => annotate("role", value)),
  "the members of Cluster.awaitMembers": onCluster(({ awaitMembers }, members) =>
    awaitMembers(members, { timeout: 100 })
  ),
  "the timeout of Cluster.awaitDiscovery": onCluster(({ awaitDiscovery }, timeout) => awaitDiscovery({ timeout })),
  "the peer of Cluster.connect": onCluster(({ connect }, peer) => connect(peer)),
  "the peer of Cluster.diagnose": onCluster(({ diagnose }, peer) => diagnose(peer)),
  "the node of Cluster.disconnect": onCluster(({ disconnect }, node) => disconnect(node)),
  ...options("Cluster.make", ["cluster", "metadata"], (scene, given) => scene.on("a", alone(given)), own),
  "a logger of Effect": {
    only: "throws",
    callback: (scene, actor) => {
      scene.hooks.log = actor.as(ignore, {})
      const channel = media["Channel"] as Medium
      const { messages } = channel("logged", Schema.String)
      // The receiver warns of a message that doesn't match its schema.
      return sendTwice(scene, { ...channel("logged", Schema.Unknown), messages }, 1, () => actor.calm())
    }
  },

  "the name of Leader": step((name) => Leader.make(name)),
  "the name of Leader.layerSchedule": step((name) =>
    Layer.build(Leader.layerSchedule(name, everySecond, () => Effect.void))
  ),
  ...options("Leader.make", [], (scene, given) => scene.on("a", Leader.make("job", given))),
  ...options(
    "Leader.layerSchedule",
    ["cron"],
    (scene, given) => scene.on("a", Layer.build(Leader.layerSchedule("job", given, () => Effect.void))),
    everySecond
  ),
  "the job of Leader.layer": repeated((scene, act) =>
    onB(scene, Leader.layer("job", Effect.suspend(act), { settle: 0 }))
  ),
  "the run of Leader.layerSchedule": repeated((scene, act) =>
    onB(scene, Leader.layerSchedule("job", everySecond, act))
  ),
  ...keyed(["get", "set"], (method) => ({
    [`${method} of the store of Leader.layerSchedule`]: repeated((scene, act) => {
      const store = Effect.succeed({ get: () => Effect.undefined, set: () => Effect.void, [method]: act })
      return onB(
        scene,
        Leader.layerSchedule("job", { ...everySecond, store }, () => Effect.void)
      )
    })
  })),
  ...options("Readiness.around", [], (scene, given) =>
    scene.on("a", Layer.build(Readiness.around(Layer.empty, given)))
  ),
  "the lookup of Discovery.poll": repeated(
    (scene, lookup) => scene.open("a", alone(own, Discovery.poll({ name: "own", lookup, interval: 100 }))),
    []
  ),
  "looks of a discovery": repeated((scene, look) => {
    const looks = () => Stream.fromEffect(Effect.as(Effect.orDie(look()), Discovery.peers([])))
    return scene.open("a", alone(own, Discovery.make({ name: "own", looks })))
  }),
  "a lookup of a discovery": looking((found) => Stream.make(Discovery.peers(found), Discovery.unknown(found))),
  "the purpose of a key": looking((purpose, { key, keys }) => {
    key(purpose)
    keys(purpose)
    return Stream.empty
  }),
  "a peer of Discovery.poll": step((peer) =>
    Effect.andThen(alone(own, Discovery.poll({ name: "own", lookup: () => Effect.succeed([peer]) })), Effect.sleep(100))
  ),
  "the predicate of Discovery.filter": {
    only: "throws",
    callback: async (scene, actor) => {
      const source = Discovery.poll({
        name: "own",
        lookup: () => Effect.succeed([Peer.fromName(NodeName.make(own.node))])
      })
      await scene.open(
        "a",
        alone(
          own,
          Discovery.filter(
            source,
            actor.as(() => true, {})
          )
        )
      )
      await scene.until(() => actor.calls > 0)
      actor.calm()
    }
  },
  "the plugin of Discovery.layerRegistry": step((plugin) => Layer.build(Discovery.layerRegistry(plugin))),

  "the options of Registry": step((given) => Registry.make("other", given)),
  "the key of Registry": step((key) =>
    Effect.flatMap(Registry.make("keys"), ({ call, hold, holderOf }) =>
      Effect.all([hold(key, () => Effect.void), holderOf(key), call(key, 1)])
    )
  ),
  "the input of Registry": step((input) =>
    Effect.flatMap(Registry.make("keys"), ({ call, hold }) =>
      Effect.all([hold("key", () => Effect.void), call("key", input)])
    )
  ),
  "the input of a stream of Registry": step((input) =>
    Effect.flatMap(Registry.make("keys"), ({ hold, stream }) =>
      Effect.all([hold("key", () => Stream.make(1, 2)), Stream.runDrain(stream("key", input))])
    )
  ),
  "the handler of Registry": repeated(async (scene, handler) => {
    const { call, hold } = await scene.open("a", Registry.make<unknown, unknown, unknown>("handlers"))
    await scene.open("a", hold("key", handler))
    await scene.open("a", Effect.forkScoped(Effect.replicateEffect(Effect.exit(call("key", 1, { timeout: 100 })), 3)))
  }),
  "the start of Registry": ofStartedKey((start) => start),
  "the handler of a started key of Registry": ofStartedKey(
    (handle) => () => Effect.succeed({ handle, stop: () => Effect.void })
  ),
  "the stop of a key of Registry": ofStartedKey((stop) => () => Effect.succeed({ handle: () => Effect.void, stop })),

  "the options of ClusterCache": step((given) => ClusterCache.make("other", given)),
  "the lookup of ClusterCache": repeated(async (scene, lookup) => {
    const { get } = await scene.open("a", ClusterCache.make("lookups", { lookup }))
    await scene.open("a", Effect.forkScoped(Effect.replicateEffect(Effect.exit(get("key")), 3)))
  }),
  "the key of ClusterCache": step((key) =>
    Effect.flatMap(ClusterCache.make("keys", { lookup: () => Effect.void }), ({ change, get, invalidate }) =>
      Effect.all([get(key), change(key, Effect.void), invalidate(key)])
    )
  ),

  "the name of ClusterReactivity": step((name) => Layer.build(ClusterReactivity.layer(name))),
  "a key of ClusterReactivity": {
    // Effect hashes a key that is an object, with all of its parts.
    except: /getters never end|large (Buffer|Float64Array)|sparse|long message/,
    ...step((key) => Effect.flatMap(reactivity, ({ invalidate }) => invalidate([key])))
  },
  "a handler of ClusterReactivity": {
    callback: async (scene, actor) => {
      const { invalidate, registerUnsafe } = await scene.open("a", reactivity)
      let others = 0
      const ends = [registerUnsafe(["key"], actor.as(ignore, {})), registerUnsafe(["key"], () => others++)]
      await scene.settle(() => scene.on("a", invalidate(["key"])))
      for (const end of ends) end()
      actor.calm()
      expectThat(others > 0, "broken", "the next handler was not called")
    }
  }
}
