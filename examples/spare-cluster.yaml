# An N+1 cluster. pool-2 receives traffic only while pool-1 is unavailable.
kind: Cluster
id: pool
spec:
  routes:
    - host: pool.example.com
  check:
    path: /health
  spares:
    stabilization: 30s
  nodes:
    - {id: pool-1, region: local, zone: a, address: "127.0.0.1:8081"}
    - {id: pool-2, region: local, zone: b, address: "127.0.0.1:8082", spare: true}
