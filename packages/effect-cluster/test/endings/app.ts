/** The app that runs on each node. Its handlers do what the situation says, and record it. */
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Singleton from "effect/cluster/Singleton"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as PrimaryKey from "effect/PrimaryKey"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import type { Attempt, Copy, History, Run } from "./history.ts"
import type { Call, Situation } from "./situation.ts"

const plain = { payload: { id: Schema.Int }, success: Schema.Int, error: Schema.String }

/** The binary format rejects this result. */
const odd = {
  ...plain,
  success: Schema.Union([Schema.Struct({ card: Schema.Int }), Schema.Struct({ iban: Schema.Int })])
}

/** Once this class is annotated, only its values show that it has a key. */
class Booking extends Schema.Class<Booking>("Booking")(plain.payload) {
  [PrimaryKey.symbol]() {
    return `${this.id}`
  }
}

const { Persisted, Uninterruptible } = ClusterSchema

const Desk = Entity.make("Desk", [
  Rpc.make("Ask", plain),
  Rpc.make("AskOdd", odd),
  Rpc.make("Watch", { ...plain, stream: true }),
  Rpc.make("Store", plain).annotate(Persisted, true),
  Rpc.make("StoreOdd", odd).annotate(Persisted, true),
  Rpc.make("Insist", plain).annotate(Persisted, true).annotate(Uninterruptible, "client"),
  Rpc.make("Book", { ...plain, payload: Booking.annotate({ title: "Booking" }) }).annotate(Persisted, true),
  Rpc.make("Rows", { ...plain, stream: true }).annotate(Persisted, true)
])

/** The entity that handlers and setups call. */
const Clerk = Entity.make("Clerk", [Rpc.make("Help"), Rpc.make("File").annotate(Persisted, true)])

/** The entity whose persisted streams handlers read. */
const Archive = Entity.make("Archive", [Rpc.make("Read", { ...plain, stream: true }).annotate(Persisted, true)])

/** The entity that the first runner lacks. */
const Coupon = Entity.make("Coupon", [Rpc.make("Redeem", plain).annotate(Persisted, true)])

const Order = Workflow.make("Order", { ...plain, idempotencyKey: ({ id }) => `${id}` })

/** The items of every stream. */
export const items = [0, 1, 2]

/** Names the entity that handles a call. */
export const entityOf = ({ entity, kind }: Call, id: number) =>
  kind === "Order" ? `order-${id}` : kind === "Redeem" ? `coupon-${entity}` : entity

export const layerApp = (
  situation: Situation,
  { copies, runs }: History,
  node: string,
  now: () => number,
  isOld: boolean
) => {
  const { calls, entityOptions, forksStreams, loadTime, saveTime, singleton, troubles } = situation
  const record = (entity: string, id?: number) =>
    Effect.acquireRelease(
      Effect.sync(() => {
        const run: Run = { id, entity, node, from: now(), to: Infinity, isComplete: false }
        runs.push(run)
        return run
      }),
      (run, exit) =>
        Effect.sync(() => {
          if (run.to === Infinity) Object.assign(run, { to: now(), isComplete: !Exit.hasInterrupts(exit) })
        })
    )
  const pause = (millis: number) => (millis === 0 ? Effect.void : Effect.sleep(millis))
  const troubleOf = (entity: string) => (now() < (troubles[entity]?.until ?? -Infinity) ? troubles[entity] : undefined)
  const load = Effect.gen(function* () {
    const { entityId: entity } = yield* Entity.CurrentAddress
    const copy: Copy = { entity, node, from: now(), readyAt: Infinity, closingAt: Infinity, to: Infinity }
    copies.push(copy)
    yield* Effect.addFinalizer(
      Effect.fnUntraced(function* () {
        copy.closingAt = now()
        yield* pause(saveTime)
        copy.to = Math.min(copy.to, now())
      })
    )
    yield* pause(loadTime)
    const trouble = troubleOf(entity)
    if (trouble?.kind === "slow") yield* pause(6_000)
    if (trouble?.kind === "hangs") yield* pause(trouble.until - now())
    // The warnings that quote this error have to join its lines.
    if (trouble?.kind === "fails") throw new Error(`the row of ${entity}\nis invalid`)
    if (trouble?.kind === "asks" || trouble?.kind === "stores") {
      const clerk = (yield* Clerk.client)("clerk-0")
      yield* Effect.ignore(trouble.kind === "asks" ? clerk.Help() : clerk.File())
    }
    copy.readyAt = now()
  })
  const finish = Effect.fnUntraced(function* (id: number) {
    const { handler } = calls[id]!
    if (troubleOf(entityOf(calls[id]!, id))?.kind === "throws") throw new Error(`defect ${id}`)
    if (handler === "relays") {
      const help = (yield* Clerk.client)(`clerk-${id % 2}`).Help()
      yield* Effect.ignore(Effect.catchTag(help, "EntityNotAssignedToRunner", () => Effect.die(new Error("no clerk"))))
    }
    if (handler === "reads") yield* Effect.ignore(Stream.runDrain((yield* Archive.client)(`${id}`).Read({ id })))
    if (handler === "fails") return yield* Effect.fail(`failure ${id}`)
    if (handler === "throws" && runs.filter((run) => run.id === id).length === 1) throw new Error(`defect ${id}`)
    return id
  })
  const handle = Effect.fnUntraced(function* ({ payload: { id } }: { readonly payload: { readonly id: number } }) {
    yield* record(entityOf(calls[id]!, id), id)
    yield* pause(calls[id]!.takes)
    return yield* finish(id)
  }, Effect.scoped)
  const handleOdd = (request: Parameters<typeof handle>[0]) => Effect.map(handle(request), (card) => ({ card }))
  const stream = (id: number, first: number) => {
    const rest = Stream.fromIterable(items.slice(first)).pipe(
      Stream.rechunk(1),
      Stream.tap(() => pause(Math.floor(calls[id]!.takes / items.length))),
      Stream.concat(Stream.fromEffectDrain(finish(id)))
    )
    return Rpc.wrap({ fork: forksStreams })(Stream.unwrap(Effect.as(record(calls[id]!.entity, id), rest)))
  }
  const desk = Desk.of({
    Ask: handle,
    AskOdd: handleOdd,
    Watch: ({ payload }) => stream(payload.id, 0),
    Store: handle,
    StoreOdd: handleOdd,
    Insist: handle,
    Book: handle,
    Rows: (request) => stream(request.payload.id, Option.getOrElse(request.lastSentChunkValue, () => -1) + 1)
  })
  const order = Effect.fnUntraced(function* ({ id }: { readonly id: number }) {
    const pay = Effect.andThen(record(`order-${id}`), pause(calls[id]!.takes))
    yield* Activity.make({ name: "Pay", execute: Effect.scoped(pay) })
    yield* DurableClock.sleep({ name: "Pack", duration: "1 second", inMemoryThreshold: 0 })
    const ship = Effect.andThen(record(`order-${id}`, id), finish(id))
    return yield* Activity.make({
      name: "Ship",
      success: plain.success,
      error: plain.error,
      execute: Effect.scoped(ship)
    })
  })
  const archive = Archive.of({
    Read: ({ payload }) => {
      const slowItems = Stream.tap(Stream.rechunk(Stream.fromIterable(items), 1), () => pause(1_000))
      return Rpc.fork(Stream.unwrap(Effect.as(record(`archive-${payload.id}`), slowItems)))
    }
  })
  const feed = singleton === "runs" ? Effect.never : Effect.delay(Effect.fail("the feed is gone"), 100)
  return Layer.mergeAll(
    Desk.toLayer(Effect.as(load, desk), entityOptions),
    Clerk.toLayer({ Help: () => Effect.void, File: () => Effect.void }),
    Archive.toLayer(archive),
    isOld ? Layer.empty : Coupon.toLayer({ Redeem: handle }, entityOptions),
    Order.toLayer(order),
    Singleton.make("Feed", Effect.andThen(record("Feed"), feed))
  )
}

/** Makes a call. It returns the call's index, unless it is a stream or uses `discard`. */
export const send = Effect.fnUntraced(function* (call: Call, { id, items: received }: Attempt) {
  const { discard = false, entity, kind } = call
  // `Order.execute` would derive the ID with WebCrypto, for which the test clock doesn't wait.
  if (kind === "Order")
    return yield* (yield* WorkflowEngine).execute(Order, { executionId: `order-${id}`, payload: { id }, discard })
  if (kind === "Redeem") return yield* (yield* Coupon.client)(entity).Redeem({ id }, { discard })
  const desk = (yield* Desk.client)(entity)
  if (kind === "Watch" || kind === "Rows") {
    return yield* Stream.runForEach(desk[kind]({ id }), (item) => Effect.sync(() => received.push(item)))
  }
  if (kind === "Book") return yield* desk.Book(new Booking({ id }), { discard })
  const result: unknown = yield* desk[kind as "Ask"]({ id }, { discard })
  return kind.endsWith("Odd") && !discard ? (result as { card: number }).card : result
})
