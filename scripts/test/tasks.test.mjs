import { describe, expect, it } from "vitest"
import { workspaceFolders } from "../bootstrap.mjs"
import { slowTasks, testFoldersOf } from "../slowTests.mjs"
import { readManifest } from "../sources.mjs"

describe("the tasks of turbo", () => {
  // Turbo passes over a package without the script, and does not say so.
  it.each(workspaceFolders())("have a script in %s for each kind of slow test that it has", (folder) => {
    const tasks = Object.keys(slowTasks).filter((task) => testFoldersOf(folder, task).length > 0)
    const expected = Object.fromEntries(tasks.map((task) => [task, `node ../../scripts/run.mjs ${task}`]))
    expect(readManifest(folder).scripts ?? {}).toEqual(expected)
  })

  it("leave the tests of folders without a manifest to the root", () => {
    expect(testFoldersOf(".", "test:long")).toContain("scripts/test/")
    expect(testFoldersOf(".", "test:interop")).toContain("apps/third-party-discovery/interop/")
    expect(testFoldersOf(".", "test:long")).not.toContain("packages/core/test/")
  })
})
