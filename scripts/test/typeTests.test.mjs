import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")

// An assertion about a type only fails in the type checker.
it("tests/config/tsconfig.checked.json lists each test that asserts a type", () => {
  const tests = globSync("{packages,apps,tests}/*/test/**/*.ts", { cwd: root }).map((file) =>
    file.replaceAll("\\", "/")
  )
  const aboutTypes = tests.filter((file) => /expectTypeOf|assertType|@ts-expect-error/.test(read(file)))
  expect(aboutTypes).not.toEqual([])
  expect(aboutTypes.filter((file) => !read("tests/config/tsconfig.checked.json").includes(`"../../${file}"`))).toEqual(
    []
  )
})
