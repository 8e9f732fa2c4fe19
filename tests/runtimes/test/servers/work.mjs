// What both apps share. The arguments are the kind of server, the address of the test's node, and how long the server may take to close.
export const [kind, seed] = process.argv.slice(2, 4)

/** In milliseconds. */
export const closeTimeout = Number(process.argv[4])

// A busy machine must not get a process suspected.
export const options = { cluster: "servers", node: "app@127.0.0.1", detector: "wan", drainTimeout: closeTimeout }

export const tcp = { host: "127.0.0.1", port: 0 }

/** It is larger than the buffers of a socket. */
export const download = () => Buffer.alloc(20_000_000)
