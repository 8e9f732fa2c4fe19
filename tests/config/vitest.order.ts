import { existsSync } from "node:fs"
import { join, normalize } from "node:path"
import { BaseSequencer, type TestSpecification } from "vitest/node"

/**
 * Returns a sequencer that starts these files first, in this order. Without the times of an earlier run, vitest orders files by project
 * and size, and a long file that starts last runs alone.
 */
export const beginningWith = (...files: ReadonlyArray<string>): typeof BaseSequencer => {
  const paths = files.map((file) => join(import.meta.dirname, "../..", file))
  const missing = paths.find((path) => !existsSync(path))
  if (missing !== undefined)
    throw new Error(`${missing} does not exist: correct its path in the configuration of vitest`)
  const rankOf = ({ moduleId }: TestSpecification): number => {
    const index = paths.indexOf(normalize(moduleId))
    return index === -1 ? paths.length : index
  }
  return class extends BaseSequencer {
    override async sort(all: Array<TestSpecification>): Promise<Array<TestSpecification>> {
      return (await super.sort(all)).toSorted((one, other) => rankOf(one) - rankOf(other))
    }
  }
}
