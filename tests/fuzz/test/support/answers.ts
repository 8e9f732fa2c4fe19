import { procedure, type StandardSchema } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import { onTestFinished } from "vitest"
import * as z from "zod"

/** A schema with which a caller sees what has travelled. */
const asItIs = z.unknown()

/** Returns a function that serves an answer, and resolves to what is sent to a caller with a schema, or to one by name. */
export const start = async () => {
  const net = await testCluster(["a", "b"])
  onTestFinished(() => net.close())
  const { a, b } = net.nodes
  return async (output: StandardSchema<unknown>, answer: unknown, isByName = false): Promise<unknown> => {
    const server = b.serve(procedure("get", { input: z.unknown(), output }), () => answer as never)
    try {
      return await net.run(isByName ? a.call("get") : a.call(procedure("get", { output: asItIs })))
    } finally {
      await net.run(server.close())
    }
  }
}
