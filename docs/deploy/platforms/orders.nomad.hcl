job "orders" {
  group "web" {
    count = 3

    network {
      port "gc" {}
    }

    service {
      name     = "orders-gc"
      port     = "gc"
      provider = "consul"
    }

    update {
      max_parallel     = 1
      min_healthy_time = "10s"
      health_check     = "task_states"
    }

    task "web" {
      driver       = "docker"
      kill_timeout = "30s"

      config {
        image = "registry.example.com/orders:1"
        ports = ["gc"]
      }

      env {
        GC_CLUSTER                 = "orders"
        GC_TRANSPORT_TCP_PORT      = "${NOMAD_PORT_gc}"
        GC_TRANSPORT_TCP_ADVERTISE = "${NOMAD_ADDR_gc}"
        GC_DISCOVERY_DNS_DOMAIN    = "orders-gc.service.consul."
        GC_DISCOVERY_DNS_TYPE      = "SRV"
        GC_DISCOVERY_DNS_HOST_TYPE = "ip"
        GC_DISCOVERY_DNS_SERVERS   = "${attr.unique.network.ip-address}:8600"
      }

      template {
        data        = "GC_COOKIE='{{ with nomadVar \"nomad/jobs/orders\" }}{{ .cookie }}{{ end }}'"
        destination = "${NOMAD_SECRETS_DIR}/gc.env"
        env         = true
      }
    }
  }
}
