import { describe, expect, it } from "vitest"
import { type Facts, longestPause, needOf, stateOf } from "../../src/cluster/internal/shutdown/gateRule.ts"

const stages = ["working", "settling", "ended", "released"] as const

const usual: Facts = { kind: "layers", isStopping: true, isAppChannel: true }

/** Each row has a situation, how it differs from the usual one, and what the drain needs in each stage. */
// oxfmt-ignore
const needs: ReadonlyArray<readonly [string, Partial<Facts>, string]> = [
  ["a reader of a layer",                         {},                                                         "open   paused kept   open"],
  ["a closed reader of a layer",                  { isClosed: true },                                         "closed closed kept   open"],
  ["a pause that is about to expire",             { pausedFor: longestPause - 1 },                            "open   paused kept   open"],
  ["a pause that has expired",                    { pausedFor: longestPause },                                "closed closed kept   open"],
  ["a long pause on a node that keeps running",   { pausedFor: longestPause, isStopping: false },             "open   paused kept   open"],
  ["a long pause of a topic",                     { pausedFor: longestPause, isAppChannel: false },           "open   paused kept   open"],
  ["an unread channel",                           { isUnread: true },                                         "open   paused closed closed"],
  ["an unread channel of a running node",         { isUnread: true, isStopping: false },                      "open   paused kept   open"],
  ["an unread topic",                             { isUnread: true, isAppChannel: false },                    "open   paused kept   open"],
  ["a fiber",                                     { kind: "fibers" },                                         "open   paused kept   open"],
  ["a fiber that has stopped reading",            { kind: "fibers", isUnread: true },                         "open   paused closed closed"],
  ["a closed fiber, which has missed broadcasts", { kind: "fibers", isClosed: true },                         "closed closed closed closed"],
  ["a closed fiber of a running node",            { kind: "fibers", isClosed: true, isStopping: false },      "closed closed closed closed"],
  ["a closed fiber that reads a topic",           { kind: "fibers", isClosed: true, isAppChannel: false },    "closed closed kept   open"],
  ["a reader of a leaving node",                  { kind: "node" },                                           "open   paused kept   closed"],
  ["a closed reader of a leaving node",           { kind: "node", isClosed: true },                           "closed closed kept   closed"],
  ["an expired pause of a leaving node",          { kind: "node", pausedFor: longestPause },                  "closed closed kept   closed"],
  ["an unread channel of a leaving node",         { kind: "node", isUnread: true },                           "open   paused kept   closed"],
  ["a topic of a leaving node",                   { kind: "node", isAppChannel: false },                      "open   paused kept   closed"]
]

describe("what a drain needs of a gate", () => {
  it.for(needs)("follows its stages for %s", ([, facts, expected]) => {
    expect(stages.map((stage) => needOf(stage, { ...usual, ...facts }))).toEqual(expected.split(/ +/))
  })
})

describe("the state that a node announces", () => {
  it.for([
    { needs: [], waited: longestPause, running: "open", stopping: "open" },
    { needs: ["paused"], waited: longestPause - 1, running: "paused", stopping: "paused" },
    { needs: ["paused"], waited: longestPause, running: "paused", stopping: "closed" },
    { needs: ["closed"], waited: 0, running: "paused", stopping: "closed" },
    { needs: ["paused", "closed"], waited: 0, running: "paused", stopping: "closed" }
  ] as const)("is $running, or $stopping if it is stopping, for $needs after $waited ms", (row) => {
    expect(stateOf(row.needs, false, row.waited)).toBe(row.running)
    expect(stateOf(row.needs, true, row.waited)).toBe(row.stopping)
  })
})
