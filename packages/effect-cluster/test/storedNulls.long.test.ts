import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Effect, Exit, Layer, References, Schema } from "effect"
import { ClusterSchema, ClusterWorkflowEngine, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { SqlClient } from "effect/sql/SqlClient"
import { Activity, Workflow } from "effect/workflow"
import * as EffectCluster from "../src/index.ts"
import { makeDatabase } from "./endings/database.ts"
import { effectLayers } from "./endings/effectLayers.ts"
import type { Layers } from "./endings/play.ts"
import { assertFault } from "./support/effectFaults.ts"

const nick = Schema.optional(Schema.NullOr(Schema.String))
const Nick = Schema.Struct({ nick })
const nicks = [undefined, null, "ada"]

const Profile = Entity.make("Profile", [
  Rpc.make("Change", { payload: { nick }, success: Schema.String }),
  Rpc.make("ChangeSome", { payload: Nick.check(Schema.isMinProperties(1)), success: Schema.String }),
  Rpc.make("Read", { success: Nick })
]).annotateRpcs(ClusterSchema.Persisted, true)

const Rename = Workflow.make("Rename", {
  payload: { id: Schema.String, nick },
  success: Schema.String,
  idempotencyKey: ({ id }) => id
})
const RenameSome = Workflow.make("RenameSome", {
  payload: Nick.check(Schema.isMinProperties(1)),
  success: Schema.String,
  idempotencyKey: ({ nick }) => String(nick)
})
const Lookup = Workflow.make("Lookup", { payload: {}, success: Schema.String, idempotencyKey: () => "" })

const show = (value: typeof Nick.Type) => Effect.succeed(String(value.nick))
const unchanged = Effect.succeed({ nick: undefined })

const AppLive = Layer.mergeAll(
  Profile.toLayer({
    Change: ({ payload }) => show(payload),
    ChangeSome: ({ payload }) => show(payload),
    Read: () => unchanged
  }),
  Rename.toLayer(show),
  RenameSome.toLayer(show),
  Lookup.toLayer(() => Effect.flatMap(Activity.make({ name: "read", success: Nick, execute: unchanged }), show))
)

/** Runs an effect on a node that has the app, with Effect's own layers or with gc's. */
const on = Effect.fnUntraced(
  function* <A, R>({ layer }: Layers, effect: Effect.Effect<A, unknown, R>) {
    const { clientOf } = yield* makeDatabase(2)
    const { nodes, run } = yield* TestNodes.make(["a"])
    const services = yield* nodes.a.build(
      AppLive.pipe(
        Layer.provideMerge(ClusterWorkflowEngine.layer),
        Layer.provideMerge(layer({ shardingConfig: { shardsPerGroup: 8 } })),
        Layer.provide(Layer.effect(SqlClient, clientOf({ refuse: 0, hang: 0, loseAnswers: 0 }, Effect.void)))
      )
    )
    return yield* run(Effect.provide(effect, services))
  },
  Effect.provideService(References.MinimumLogLevel, "None")
)

const ada = Effect.map(Profile.client, (profile) => profile("ada"))

describe.for([
  ["a persisted message", (nick?: string | null) => Effect.flatMap(ada, ({ Change }) => Change({ nick }))],
  ["a workflow", (nick?: string | null) => Rename.execute({ id: String(nick), nick })],
  ["a workflow that counts its fields", (nick?: string | null) => RenameSome.execute({ nick })]
] as const)("undefined in the payload of %s arrives as null", ([, send]) => {
  const sendAll = Effect.forEach(nicks, (each) => send(each))

  it.effect("shows on Effect's own layers until Effect fixes it", (context) =>
    Effect.map(on(effectLayers, sendAll), (got) =>
      assertFault(context, { hasShown: got[0] === "null", detail: JSON.stringify(got) })
    )
  )

  it.effect("is corrected", () =>
    Effect.map(on(EffectCluster, sendAll), (got) => assert.deepStrictEqual(got, ["undefined", "null", "ada"]))
  )
})

it.effect("a payload that is invalid without its undefined field fails, and doesn't hold up its entity", () =>
  Effect.gen(function* () {
    const sendBoth = Effect.flatMap(ada, ({ ChangeSome }) =>
      Effect.all([Effect.exit(ChangeSome({ nick: undefined })), ChangeSome({ nick: "ada" })])
    )
    const [empty, next] = yield* on(EffectCluster, sendBoth)
    assert.deepStrictEqual([Exit.hasDies(empty), next], [true, "ada"])
  })
)

// gc doesn't correct these. Once Effect has, delete their exception from docs/deploy/schema-changes.md.
describe.for([
  ["a persisted message", Effect.flatMap(ada, ({ Read }) => Effect.flatMap(Read(), show))],
  ["an activity", Lookup.execute({})]
] as const)("undefined in the result of %s arrives as null", ([, read]) => {
  it.effect("shows until Effect fixes it", (context) =>
    Effect.map(on(EffectCluster, read), (got) => assertFault(context, { hasShown: got === "null", detail: got }))
  )
})
