import { hostname } from "node:os"
import type { FeatureNode } from "../../../cluster/internal/extension/privateParts.ts"
import { activityQuestion, encodeActivity } from "./format.ts"

/**
 * Reads a value that the runtime may refuse to provide, as Deno does without permission, and otherwise returns a
 * default.
 */
const orElse = <A>(read: () => A, otherwise: A): A => {
  try {
    return read()
  } catch {
    return otherwise
  }
}

/**
 * Returns the file name of the main script. With `node -e` or `node -`, an argument takes its place, and that may be a
 * secret.
 */
export const scriptOf = ({ argv, execArgv }: Readonly<Record<"argv" | "execArgv", ReadonlyArray<string>>>): string => {
  const path = argv[1] ?? ""
  const isScript =
    /^(?:[a-z]:)?[\\/]/i.test(path) && !execArgv.some((flag) => /^(?:-e|-pe?|--eval|--print)\b/.test(flag))
  return isScript ? (path.split(/[\\/]/).at(-1) ?? "") : ""
}

/** The lists that observers expect in every report, even from a node without their feature. */
const required = { calls: [], topics: [], discarded: [], contested: [], faults: [], failingJobs: [] }

const reportActivity = ({ now, tools }: FeatureNode): string => {
  const runtime = ["bun", "deno"].find((name) => name in process.versions) ?? "node"
  const busyTime = orElse(() => Math.round(performance.eventLoopUtilization().active), 0)
  return encodeActivity({
    at: Math.round(now()),
    hostname: orElse(hostname, ""),
    pid: process.pid,
    script: orElse(() => scriptOf(process), ""),
    runtime: `${runtime} ${process.versions[runtime]}`,
    memory: orElse(() => process.memoryUsage.rss(), 0),
    ...(busyTime > 0 && { busyTime }),
    stalledTime: Math.round(tools.stalledTime()),
    ...required,
    ...Object.fromEntries(Object.entries(tools.readRows()).filter(([, rows]) => rows.length > 0))
  })
}

/** Makes a node answer the question about its activity, with the rows that its features have added. */
export const answerActivity = (node: FeatureNode): void =>
  node.tools.onQuestion(() => reportActivity(node), activityQuestion)
