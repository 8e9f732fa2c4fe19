import { readdirSync, readFileSync } from "node:fs"
import { assert, describe, it } from "vitest"
import { groups } from "../src/internal/corrections/groups.ts"

const namesOf = (corrections: ReadonlyArray<{ readonly name: string }> = []) => corrections.map(({ name }) => name)
const order = namesOf(Object.values(groups).flat())

/** A side of a rule is a correction or a group. */
const rules: ReadonlyArray<[earlier: string, later: string, reason: string]> = [
  ["crashingWork", "reads", "it reads the claims before they are reset"],
  ["crashingWork", "entities", "its quarantine precedes every other part of a setup"],
  ["staleClaims", "unreadableMessages", "it has to see every release of claims that fails"],
  ["staleClaims", "missingTypes", "it has to see every release of claims that fails"],
  ["staleClaims", "startingEntities", "it has to see every release of claims that fails"],
  ["backlogs", "unreadableMessages", "it has to see each batch before that is shortened"],
  ["backlogs", "missingTypes", "it has to see each batch before that is shortened"],
  ["missingTypes", "startingEntities", "no entity of a missing type may be started"],
  ["unsavedItems", "lostAcks", "an item is seen once, however often it is stored"],
  ["unsavedItems", "hiddenInterrupts", "an item is seen once, however often it is stored"],
  ["hiddenInterrupts", "cancelledMessages", "an interruption is dropped before it would be delivered"],
  ["earlyWakes", "abandonedCalls", "a call that waits for its commit counts as sent"],
  ["workflows", "overlappingCopies", "they need the scope of the handlers, and not the one that replaces it"],
  ["reads", "startingEntities", "nothing may copy a message that is chosen as Effect takes it"],
  ["streams", "startingEntities", "nothing may copy a message that is chosen as Effect takes it"],
  ["messages", "startingEntities", "nothing may copy a message that is chosen as Effect takes it"],
  ["startingEntities", "overlappingCopies", "the wait for an old copy is a part of the setup that it watches"],
  ["startingEntities", "throwingCalls", "it has to see which defects don't restart an entity"],
  ["sharedResults", "movedCalls", "it copies a reply without the sentinel, and no error of a repeated call"],
  ["faultyVersions", "skippedCompensations", "it has to see the defect of a cancelled child as the failure of a step"],
  ["lateAnswers", "skippedCompensations", "it must only see the cancellations that are applied"],
  ["loadingEntities", "overlappingCopies", "its finalizer has to run after those of the setup"],
  ["invisibleMessages", "firstMessages", "a message that is sent again is only watched once"],
  ["streams", "circularCalls", "it needs the message itself, and not a copy"]
]

const placesOf = (side: string) =>
  (side in groups ? namesOf(groups[side]) : [side]).map((name) => {
    assert.include(order, name)
    return order.indexOf(name)
  })

describe("the groups of corrections", () => {
  it.each(rules)("have %s before %s, because %s", (earlier, later) => {
    assert.isBelow(Math.max(...placesOf(earlier)), Math.min(...placesOf(later)))
  })

  it("contain every correction once", () => {
    const folder = new URL("../src/internal/", import.meta.url)
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"))
    const sources = files.map((file) => readFileSync(new URL(file, folder), "utf8"))
    const defined = sources.flatMap((source) => source.match(/(?<=^export const )\w+(?=: Correction =)/gm) ?? [])
    assert.sameMembers(order, defined)
  })
})
