import { type TestCluster, testCluster, type TestClusterOptions } from "@gc/node/testing"
import { onTestFinished } from "vitest"

/** Starts nodes in virtual time that stop after the test. */
export const simulate = async <const Host extends string>(
  hosts: ReadonlyArray<Host>,
  options?: TestClusterOptions
): Promise<TestCluster<Host>> => {
  const net = await testCluster(hosts, options)
  onTestFinished(() => net.close())
  return net
}

/** A handler that never answers. */
export const hang = (): Promise<never> => new Promise(() => {})
