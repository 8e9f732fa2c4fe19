import { collectGarbage, survivors } from "@gc/harness/survivors"
import type { Change } from "@gc/node"
import { once } from "node:events"
import { setImmediate } from "node:timers/promises"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { joinPair, joinTest, settings } from "./support/nodes.ts"

const patient = { timeout: 20_000, interval: 5 }

/** A listener that records changes as `set b ada 1`. */
const recorder = () => {
  const lines: Array<string> = []
  const listener = (changes: ReadonlyArray<Change<unknown>>) =>
    void lines.push(...changes.map(({ key, node, type, value }) => `${type} ${node[0]} ${key} ${String(value)}`))
  return { lines, listener }
}

const openAlone = async () => (await joinTest(settings("a"))).presence("online")

describe("a group of a presence", () => {
  it("has entries and changes of its own, which end with their node", async () => {
    const { a, b } = await joinPair()
    const [here, there] = [await a.presence("online"), await b.presence("online")]
    const [all, shop, bank] = [recorder(), recorder(), recorder()]
    there.on("change", all.listener)
    there.group("shop").on("change", shop.listener)
    there.group("bank").on("change", bank.listener)
    here.publish("7", 0)
    here.group("shop").publish("7", 1)
    const entry = here.group("bank").publish("7", 2)
    await expect.poll(() => bank.lines, patient).toEqual(["set a 7 2"])
    expect([there.entries, there.group("shop").entries, there.group("bank").get(7)]).toEqual(
      [0, 1, 2].map((value) => [{ node: a.self.name, key: "7", value }])
    )
    entry.end()
    await expect.poll(() => bank.lines, patient).toEqual(["set a 7 2", "removed a 7 2"])
    expect(there.group("shop").entries).toHaveLength(1)
    await a.leave()
    await expect.poll(() => shop.lines, patient).toEqual(["set a 7 1", "removed a 7 1"])
    await expect.poll(() => all.lines, patient).toEqual(["set a 7 0", "removed a 7 0"])
  })

  it("starts each of many listeners with the current entries, without a warning", async () => {
    const online = await openAlone()
    const warned = vi.spyOn(process, "emitWarning")
    onTestFinished(() => warned.mockRestore())
    const recorders = Array.from({ length: 15 }, recorder)
    for (const [index, { lines, listener }] of recorders.entries()) {
      online.group("shop").publish(`user${index}`)
      online.group("shop").on("change", listener)
      expect(lines).toEqual([])
      await expect.poll(() => lines, patient).toHaveLength(index + 1)
    }
    const expected = recorders.map((_, index) => `set a user${index} null`)
    await expect.poll(() => recorders.map(({ lines }) => lines), patient).toEqual(recorders.map(() => expected))
    expect(warned).not.toHaveBeenCalled()
  })

  it("makes `once` wait for the next change", async () => {
    const shop = (await openAlone()).group("shop")
    shop.publish("ada")
    for (const key of ["bob", "eve"]) {
      const changed = once(shop, "change")
      shop.publish(key)
      expect(await changed).toEqual([[expect.objectContaining({ key })]])
    }
  })

  it("keeps a listener without a handle, until it is removed through another one or the presence closes", async () => {
    const online = await openAlone()
    const [gone, staying] = [recorder(), recorder()]
    online.group("shop").on("change", gone.listener).on("change", staying.listener)
    await setImmediate()
    collectGarbage()
    online.group("shop").publish("ada")
    await expect.poll(() => gone.lines, patient).toHaveLength(1)
    online.group("shop").off("change", gone.listener)
    online.group("shop").publish("bob")
    await expect.poll(() => staying.lines, patient).toHaveLength(2)
    online.group("shop").publish("eve")
    await online.close()
    await setImmediate()
    expect([gone.lines.length, staying.lines.length, online.group("shop").entries]).toEqual([1, 2, []])
  })

  it("doesn't call a listener that another one has just removed", async () => {
    const shop = (await openAlone()).group("shop")
    const [removed, last] = [recorder(), recorder()]
    shop.on("change", () => shop.off("change", removed.listener))
    shop.on("change", removed.listener).on("change", last.listener).publish("ada")
    await expect.poll(() => last.lines, patient).toHaveLength(1)
    expect(removed.lines).toEqual([])
  })

  it("is collected once it has no listeners", async () => {
    const online = await openAlone()
    const visit = async (name: string) => {
      const [group, { lines, listener }] = [online.group(name), recorder()]
      const entry = group.on("change", listener).publish("ada")
      await expect.poll(() => lines, patient).toHaveLength(1)
      entry.end()
      return [new WeakRef(group.off("change", listener)), new WeakRef(listener)]
    }
    const objects = await Promise.all(["shop", "bank", "school"].map(visit))
    await expect.poll(() => survivors(objects.flat()), patient).toBe(0)
  })

  it("rejects a name that isn't a string", async () => {
    const online = await openAlone()
    for (const name of [undefined, null, 7, ["shop"]]) {
      expect(() => online.group(name as never)).toThrow(
        expect.objectContaining({ name: "GcError", code: "OptionInvalid" }) as Error
      )
    }
  })
})
