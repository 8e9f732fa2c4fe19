module.exports = {
  apps: [
    {
      name: "orders",
      script: "main.ts",
      interpreter: "node",
      instances: 4,
      exec_mode: "cluster",
      kill_timeout: 30_000,
      env: {
        GC_CLUSTER: "orders",
        GC_TRANSPORT_TCP_HOST: "127.0.0.1",
        GC_TRANSPORT_TCP_PORT: "0",
        GC_DISCOVERY_EPMD: "{}"
      }
    }
  ]
}
