/** Returns the reason behind the error code of a response, such as SERVFAIL; `undefined` for a rare one. */
export const reasonOfRcode = (rcode: string): "servfail" | "dns_refused" | undefined =>
  rcode === "SERVFAIL" ? "servfail" : rcode === "REFUSED" ? "dns_refused" : undefined
