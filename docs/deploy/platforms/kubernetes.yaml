apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: orders
  ports:
    - name: gc
      port: 4370
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  minReadySeconds: 10
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: web
          image: registry.example.com/orders:1
          env:
            - name: GC_CLUSTER
              value: orders
            - name: GC_DISCOVERY_DNS_DOMAIN
              value: orders
            - name: GC_DISCOVERY_DNS_TYPE
              value: A
            - name: GC_COOKIE
              valueFrom:
                secretKeyRef:
                  name: orders
                  key: cookie
