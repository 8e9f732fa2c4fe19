import { defaultPort } from "../../../discovery/NameResolver.ts"
import type { DiagnosisStep } from "../../../errors/internal/diagnosis.ts"
import type { Address } from "../../../nodes/Address.ts"

/**
 * Adds the likely fix if a peer can't be reached on the default port, while this node listens on another. Discoveries dial the default
 * port whatever the transport's is, so that a worker can have a port of its own.
 */
export const withPortFix = (
  step: DiagnosisStep,
  dialed: Address | undefined,
  own: ReadonlyArray<Address>
): DiagnosisStep => {
  const ports = own.map(({ port }) => port)
  const [port] = ports
  const isClosed = step.reason === "refused" || step.reason === "no_answer" || step.reason === "no_connection"
  if (!isClosed || dialed?.port !== defaultPort || port === undefined || ports.includes(defaultPort)) return step
  const fix =
    `this node listens on port ${port} but dials port ${defaultPort}, so if the peer listens on ${port} too, set the ` +
    `DNS discovery's port option to ${port}, or add :${port} to the peer's entry in the static list`
  return { ...step, remedy: `${fix}; otherwise, ${step.remedy}` }
}
