/** Says where each public function is tried. When you add one to gc, add a place for it, and name that here. */

/**
 * For each module, the functions that a place tries. A function that only passes its arguments on, such as a layer, is
 * listed with the place of the function that it calls.
 */
export const tried: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "node/index": { "the configuration": "join" },
  "node/Cache": {
    "the key of a cache": "Cache.get Cache.invalidate",
    "the lookup of a cache": "CacheOptions.lookup",
    "the write of a cache": "Cache.change"
  },
  "node/Cluster": {
    "the name of a registry": "Cluster.registry",
    "the name of a cache": "Cluster.cache",
    "the receiver of send": "Channel.send",
    "a message of a channel": "Channel.broadcast",
    "the name of a channel": "Cluster.channel",
    "a message of a byte channel": "Cluster.bytes",
    "the name of topics": "Cluster.topics",
    "the name of a presence": "Cluster.presence",
    "a handler": "Cluster.serve",
    "the message of call": "Cluster.call",
    "the message of callAll": "Cluster.callAll",
    "the message of stream": "Cluster.stream",
    "the name of a leader": "Cluster.leader",
    "a scheduled run": "Cluster.schedule",
    "the members of awaitMembers": "Cluster.awaitMembers",
    "the format of metrics": "Cluster.metrics",
    "the peer of diagnose": "Cluster.diagnose",
    "the metadata": "Cluster.updateMetadata",
    "the value of annotate": "Cluster.annotate",
    "the promise of waitUntil": "Cluster.waitUntil"
  },
  "node/Leader": {
    "the job of a leader": "Leader.run",
    "get of the store of a schedule": "ScheduleStore.get",
    "set of the store of a schedule": "ScheduleStore.set"
  },
  "node/Plugin": {
    "announce of a registry": "RegistryClient.announce",
    "withdraw of a registry": "RegistryClient.withdraw",
    "list of a registry": "RegistryClient.list",
    "open of a registry": "RegistryPlugin.open",
    "list of a list discovery": "ListPlugin.open"
  },
  "node/Presence": {
    "the update of an entry": "Publication.update",
    "the key of get": "Presence.get Group.get",
    "the name of a group": "Presence.group",
    "a message of a presence": "Presence.publish Group.publish"
  },
  "node/Procedure": { "the name of procedure": "procedure" },
  "node/Registry": {
    "the key of a registry": "Registry.holderOf",
    "the handler of a key": "Registry.hold",
    "the start of a key": "Registry.serve",
    "the handler of a started key": "Started.handle",
    "the stop of a key": "Started.stop",
    "the input of a call to a key": "Registry.call",
    "the input of a stream from a key": "Registry.stream"
  },
  "node/Topics": {
    "a message of topics": "Topics.publish",
    "the options of drain": "Topics.drain",
    "the topic of subscribe": "Topics.subscribe"
  },
  "node/Transforming": {
    "a message of a channel": "TransformingChannel.send TransformingChannel.broadcast",
    "a message of a presence": "TransformingPresence.publish TransformingGroup.publish",
    "the name of a group": "TransformingPresence.group"
  },
  "node/page": { "the options of livePage": "livePage" },
  "node/testing": {
    "the options of testCluster": "testCluster",
    "the duration of advance": "TestCluster.advance",
    "the groups of partition": "TestCluster.partition",
    "a host of a test cluster":
      "TestCluster.cut TestCluster.freeze TestCluster.resume TestCluster.kill TestCluster.restart"
  },
  "socket.io-adapter/index": {
    "the options of createAdapter": "createAdapter",
    "the server of relaySessions": "relaySessions"
  },
  "core/Channel": {
    "the name of Channel": "make bytes",
    "the receiver of Channel.send": "Channel.send ByteSender.send",
    "a message of Channel for any value": "Channel.broadcast",
    "a message of Channel.bytes": "ByteSender.broadcast",
    "the batch of sendAll": "ByteSender.sendAll",
    "the handler of Channel.Service": "Service ServiceClass.layerHandler withSpan"
  },
  "core/Cluster": {
    "the peer of Cluster.connect": "Service.connect",
    "the peer of Cluster.diagnose": "Service.diagnose",
    "the node of Cluster.disconnect": "Service.disconnect",
    "the members of Cluster.awaitMembers": "Service.awaitMembers",
    "the timeout of Cluster.awaitDiscovery": "Service.awaitDiscovery",
    "the metadata of Cluster": "Service.updateMetadata",
    "the value of Cluster.annotate": "Service.annotate",
    "the name of Channel": "Service.openSender",
    "the options of Cluster.make": "make layer layerConfig",
    "the configuration": "layerFile layerEnvironment"
  },
  "core/Discovery": {
    "the purpose of a key": "DiscoveryContext.key DiscoveryContext.keys",
    "looks of a discovery": "make Source.looks",
    "a lookup of a discovery": "peers unknown",
    "the lookup of Discovery.poll": "poll",
    "announce of a registry": "Registry.announce RegistryClient.announce",
    "withdraw of a registry": "Registry.withdraw RegistryClient.withdraw",
    "list of a registry": "Registry.list RegistryClient.list",
    "open of a registry": "registry RegistryOptions.open RegistryPlugin.open",
    "list of a list discovery": "ListPlugin.open",
    "the plugin of Discovery.layerRegistry": "layerRegistry",
    "the predicate of Discovery.filter": "filter mapPeers"
  },
  "core/Leader": {
    "the options of Leader.make": "make",
    "the job of Leader.layer": "layer run Leader.run",
    "the run of Leader.layerSchedule": "layerSchedule",
    "get of the store of Leader.layerSchedule": "Store.get",
    "set of the store of Leader.layerSchedule": "Store.set"
  },
  "core/Presence": {
    "the name of Presence": "make Service",
    "a message of Presence for any value": "Presence.publish Group.publish Publication.update",
    "the name of Presence.group": "Presence.group",
    "the key of Presence.publish": "Presence.get Group.get"
  },
  "core/Readiness": { "the options of Readiness.around": "around" },
  "core/Topics": {
    "the name of Topics": "make",
    "a message of Topics for any value": "Topics.publish",
    "a message of Topics.bytes": "bytes",
    "the topic of Topics.subscribe": "Topics.subscribe",
    "the handler of Topics.Service": "Service ServiceClass.layerHandler"
  },
  "cache/ClusterCache": {
    "the options of ClusterCache": "make Service",
    "the lookup of ClusterCache": "Options.lookup",
    "the key of ClusterCache": "ClusterCache.get ClusterCache.change ClusterCache.invalidate"
  },
  "reactivity/ClusterReactivity": { "a key of ClusterReactivity": "layer" },
  "registry/Registry": {
    "the options of Registry": "make Service",
    "the key of Registry": "Registry.holderOf",
    "the handler of Registry": "Registry.hold",
    "the start of Registry": "Registry.serve ServiceClass.layerServer",
    "the handler of a started key of Registry": "Started.handle",
    "the stop of a key of Registry": "Started.stop",
    "the input of Registry": "Registry.call",
    "the input of a stream of Registry": "Registry.stream"
  },
  "rpc/ClusterRpc": {
    "a handler of ClusterRpc": "layerServer ServiceClass.layerServer",
    "the node of ClusterRpc": "Clients.to",
    "the key of ClusterRpc": "Clients.for",
    "the name of a group": "makeClients Service layerServerProtocol"
  },
  "rpc/Procedures": {
    "a handler of Procedures": "layerServer ServiceClass.layerServer",
    "the payload of Procedures": "makeClients Service"
  }
}

/** The functions in those modules that have no place, by the reason. */
export const untried: Readonly<Record<string, ReadonlyArray<string>>> = {
  "It takes objects that gc, Effect or Node.js has made.": [
    "core/Discovery merge",
    "core/Discovery layerEffect",
    "core/Discovery layerMerge",
    "core/Discovery orElse",
    "core/Discovery withLastGood",
    "core/Discovery readOptions",
    "core/Discovery unwrapOptions",
    "core/Discovery clusterTag",
    "node/Cluster Cluster.closeOnShutdown",
    "node/page LivePage.handler",
    "rpc/ClusterRpc callerOf",
    "rpc/ClusterRpc failureOf"
  ],
  "Only the checks of gcluster doctor receive it, and whatever they throw is reported as a skipped check.": [
    "node/Plugin DoctorContext.resolvePath"
  ],
  "It hands the outcome back to the app without looking at it.": [
    "core/Channel ByteChannel.consume",
    "node/testing TestCluster.run",
    "rpc/ClusterRpc Clients.all"
  ]
}

/** The modules that have no places of their own: what plugins and tools are built from, and the packages that only take options. */
export const otherModules =
  /\/(internal|protocol)\/|^core\/(Address|Configuration|Diagnostics|DiscoveryError|Extension|Field|LocalFile|NameResolver|Network|NodeMetric|NodeName|Observer|Peer|Plugin|Program|Transport) |^node\/AdapterAccess |^(discovery-\w+|transport-\w+|effect-cluster|testkit|ui)\//
