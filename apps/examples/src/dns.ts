/**
 * These nodes find each other through SRV records, which contain both their addresses and their ports.
 *
 * The first command queries the servers of /etc/resolv.conf, and the second the server that it names:
 *
 *     node apps/examples/src/dns.ts a 4370 _gc._tcp.web.example.org
 *     node apps/examples/src/dns.ts b 4371 _gc._tcp.web.example.org 127.0.0.1:5353
 *
 * Each node logs when another joins or leaves. Press Ctrl-C to leave the cluster. On Kubernetes, a headless Service
 * provides such records, as apps/k8s shows.
 */
import { Cluster, Program } from "@gc/core"
import * as Dns from "@gc/discovery-dns"
import * as Tcp from "@gc/transport-tcp"
import * as Layer from "effect/Layer"

const [name = "a", port = "4370", domain = "_gc._tcp.web.example.org", ...servers] = process.argv.slice(2)

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([
    Dns.layer({ domain, type: "SRV", hostType: "ip", servers: servers.length > 0 ? servers : undefined }),
    Tcp.layer({ host: "127.0.0.1", port: Number(port) })
  ])
)

Program.run(Layer.launch(ClusterLive))
