interface Failure {
  readonly name: string
  readonly reason: { readonly _tag: string; readonly rcode?: string; readonly server?: string }
}

/**
 * Whether the failure comes from systemd-resolved, which refuses a name without a dot instead of looking it up in DNS.
 */
export const needsDomain = ({ name, reason }: Failure): boolean =>
  !name.includes(".") && reason.rcode === "REFUSED" && reason.server?.startsWith("127.0.0.53:") === true
