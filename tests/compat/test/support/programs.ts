import { node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"

export const builds = ["the last release", "this commit"] as const

export type Build = (typeof builds)[number]

/** The outcome of a program that has passed. */
export const passed = { code: 0, signal: null, stdout: "compat ok\n", stderr: "" }

/** Starts a file of `src/` with the packages of a build, in an empty folder that is also its home directory. */
export const startProgram = Effect.fnUntraced(function* (build: Build, file: string, ...args: ReadonlyArray<string>) {
  const command = node(new URL(`../../src/${file}`, import.meta.url), ...args)
  const isReleased = build === "the last release"
  if (isReleased) yield* Effect.promise(unpackReleased)
  const home = yield* folder
  return yield* start(isReleased ? asReleased(command) : command, { name: file, cwd: home, env: { HOME: home } })
})
