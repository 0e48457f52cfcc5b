kind: Cluster
id: web
spec:
  routes:
    - pathPrefix: /
  check: {type: HTTP, path: /health}
  nodes:
    - {id: web-1, region: local, zone: a, address: "web-1:8080"}
    - {id: web-2, region: local, zone: b, address: "web-2:8080"}
