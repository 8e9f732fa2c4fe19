services:
  web:
    image: registry.example.com/orders:1
    environment:
      GC_CLUSTER: orders
      GC_COOKIE_FILE: /run/secrets/gc_cookie
      GC_DISCOVERY_DNS_DOMAIN: tasks.web.
      GC_DISCOVERY_DNS_TYPE: A
      GC_TRANSPORT_TCP_ADVERTISE: 10.20.0.0/24
    user: "1000:1000"
    secrets:
      - source: gc_cookie
        uid: "1000"
        gid: "1000"
        mode: 0400
    networks: [nodes]
    # Without an init, Node.js runs as PID 1, and ignores a SIGTERM that arrives while your app is still loading.
    init: true
    stop_grace_period: 30s
    deploy:
      replicas: 3
      update_config:
        order: start-first
        delay: 10s

networks:
  nodes:
    driver: overlay
    ipam:
      config:
        - subnet: 10.20.0.0/24

secrets:
  gc_cookie:
    external: true
