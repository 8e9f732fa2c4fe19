import type { SecurityMode } from "../Transport.ts"

/** The security modes. */
export const modes = ["psk", "mtls", "plain"] as const satisfies ReadonlyArray<SecurityMode>
