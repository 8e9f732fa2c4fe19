/** Lets the tests about IPv6 be skipped on a machine where it is turned off. */
import { networkInterfaces } from "node:os"

/** Whether this machine has the address `::1`. `.ci/run` sets `TEST_IPV6=1`, so that its tests fail without it instead of being skipped. */
export const hasIpv6: boolean =
  process.env["TEST_IPV6"] === "1" ||
  Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === "::1"))

/** Skips a test without IPv6, and says why. Pass it to `beforeEach`, or call it with the context of a test. */
export const needsIpv6 = ({ skip }: { readonly skip: (condition: boolean, reason: string) => void }): void =>
  skip(!hasIpv6, "IPv6 is turned off on this machine")
