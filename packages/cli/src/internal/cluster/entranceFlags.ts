import * as Flag from "effect/cli/Flag"

/** The flags of commands that watch a cluster without joining it. */
export const flags = {
  via: Flag.String("via").pipe(
    Flag.withDescription(
      "The node to connect to, as HOST:PORT or an address such as tls://HOST:PORT, or wss://HOST:PORT for WebSocket. " +
        "Lets you work without a configuration file"
    ),
    Flag.optional
  ),
  cluster: Flag.String("cluster").pipe(
    Flag.withDescription("The name of the cluster, when you use --via. Default: GC_CLUSTER"),
    Flag.optional
  ),
  cookieFile: Flag.File("cookie-file").pipe(
    Flag.withDescription(
      "The file that contains the cookie, when you use --via. Default: GC_COOKIE, GC_COOKIE_FILE, or ~/.gc.cookie"
    ),
    Flag.optional
  ),
  security: Flag.Literals("security", ["psk", "plain"]).pipe(
    Flag.withDescription("How to secure the connection, when you use --via. Default: GC_SECURITY, or psk"),
    Flag.optional
  )
}
