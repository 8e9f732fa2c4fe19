/**
 * This node reads a configuration file, in which you can also select the custom discovery from shared-folder.ts. Without
 * a file, it only reads the environment variables.
 *
 * Pass it a file such as {"cluster": "orders", "node": "a@127.0.0.1", "discovery": {"static": …}}:
 *
 *     node apps/examples/src/file.ts a.json
 *
 * Each node logs when another joins or leaves. Press Ctrl-C to leave the cluster.
 */
import { Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Layer from "effect/Layer"
import { existsSync } from "node:fs"
import * as SharedFolder from "./shared-folder.ts"

const [path = existsSync("gc.json") ? "gc.json" : undefined] = process.argv.slice(2)

const plugins = { discovery: [Static.plugin, SharedFolder.plugin], transport: [Tcp.plugin] }

const ClusterLive = path === undefined ? Cluster.layerEnvironment(plugins) : Cluster.layerFile(path, plugins)

Program.run(Layer.launch(ClusterLive))
