import { assert, describe, expectTypeOf, it } from "@effect/vitest"
import * as Program from "@gc/core/Program"
import type { Discovery } from "@gc/core/Discovery"
import type { Transport } from "@gc/core/Transport"
import type * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { execFileSync } from "node:child_process"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

const core = fileURLToPath(new URL("../..", import.meta.url))

/** The errors of the compiler for a program. */
const compile = (program: string): string => {
  const folder = join(core, ".snippets")
  const compilerOptions = {
    composite: false,
    incremental: false,
    noEmit: true,
    emitDeclarationOnly: false,
    rootDir: core,
    rewriteRelativeImportExtensions: false,
    allowImportingTsExtensions: true
  }
  mkdirSync(folder, { recursive: true })
  try {
    writeFileSync(join(folder, "program.ts"), program)
    const settings = { extends: "../../../scripts/tsconfig.base.json", compilerOptions, include: ["program.ts"] }
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(settings))
    execFileSync(process.execPath, [join(core, "../../node_modules/typescript/bin/tsc"), "-p", folder], {
      encoding: "utf8"
    })
    return ""
  } catch (error) {
    return String((error as { stdout?: string }).stdout)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

describe("the type of Program.run", () => {
  type Parameter<R> = Parameters<typeof Program.run<void, never, R>>[0]
  type Demanded<R> = Extract<Parameter<R>, { readonly "provide a layer for": unknown }>["provide a layer for"]

  it("names the services whose layers are missing, beside the scope that it provides", () => {
    expectTypeOf<Demanded<Discovery | Transport | Scope.Scope>>().toEqualTypeOf<Discovery | Transport>()
    expectTypeOf<Effect.Effect<void, never, Transport>>().not.toExtend<Parameter<Transport>>()
  })

  it("accepts programs with a scope, with any services, and with explicit or generic types", () => {
    type Scoped = <A, E>(program: Effect.Effect<A, E, Scope.Scope>) => void
    expectTypeOf<typeof Program.run>().toExtend<Scoped>()
    expectTypeOf<Effect.Effect<void>>().toExtend<Parameter<never>>()
    // oxlint-disable-next-line typescript/no-explicit-any
    expectTypeOf<Effect.Effect<void, never, any>>().toExtend<Parameter<any>>()
    const generic = <A, E, R extends Scope.Scope>(program: Effect.Effect<A, E, R>): void => Program.run(program)
    const explicit = (program: Effect.Effect<void, Error, Scope.Scope>): void => Program.run<void, Error>(program)
    assert.isFunction(generic)
    assert.isFunction(explicit)
  })

  it("makes the compiler name a missing layer in the last line of its error", () => {
    const said = compile(`import { Cluster, Program } from "@gc/core"
import * as Layer from "effect/Layer"

Program.run(Layer.launch(Cluster.layer({ cluster: "orders" })))
`)
    const [last = ""] = said.trimEnd().split("\n").slice(-1)
    assert.match(last, /"provide a layer for".* is missing .* required in type 'MissingLayers<Discovery \| Transport>'/)
  })
})
