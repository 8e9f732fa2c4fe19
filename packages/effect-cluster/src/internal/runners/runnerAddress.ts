import type { LocalNode } from "@gc/core/LocalNode"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as Effect from "effect/Effect"
import { SetupFailed } from "../../SetupFailed.ts"

type Node = Pick<LocalNode, "instance" | "name">

/**
 * Converts a node's random instance ID to a number that tells its restarts apart. It takes 52 bits,
 * which a JavaScript number holds exactly.
 */
const incarnationOf = (instance: string): number => Number.parseInt(instance.slice(0, 13), 16)

/**
 * Returns the runner address of a node's current process. It only identifies the runner in the
 * database, and no socket listens there.
 */
export const runnerAddressOf = ({ instance, name }: Node): RunnerAddress.RunnerAddress =>
  RunnerAddress.make(name, incarnationOf(instance))

/** Formats a runner address as `host:port`, as the database stores it. */
export const formatRunnerAddress = ({ host, port }: RunnerAddress.RunnerAddress): string => `${host}:${port}`

/** The longest name, in bytes, that fits into the address column with a colon and 16 digits. */
const maxNameBytes = 238

export const checkedAddressOf = (self: Node): Effect.Effect<RunnerAddress.RunnerAddress, SetupFailed> =>
  Buffer.byteLength(self.name) > maxNameBytes
    ? Effect.fail(new SetupFailed({ reason: "name", detail: `${Buffer.byteLength(self.name)} bytes: ${self.name}` }))
    : Effect.succeed(runnerAddressOf(self))
