# Sends testers, and 10% of the other requests for /search, to a second cluster. See docs/guides/routes.md.
#   curl -H 'Host: api.example.com' -H 'X-Channel: beta' 'http://127.0.0.1:8080/orders?preview=true'
kind: Cluster
id: api
spec:
  routes:
    - host: api.example.com
    - host: api.example.com
      pathPrefix: /search
      predicates:
        - Weight=search, 90
  check: {path: /health}
  nodes:
    - {id: api-1, region: local, zone: a, address: "127.0.0.1:8081"}
---
kind: Cluster
id: api-next
spec:
  routes:
    - id: preview
      host: api.example.com
      pathPrefix: /orders
      predicates:
        - Method=GET, HEAD
        - Header=X-Channel, beta|nightly
        - Query=preview, true
      filters:
        - RewritePath=^/orders(?<rest>.*), /v2/orders${rest}
        - name: SetResponseHeader
          args: {name: Cache-Control, value: "private, no-cache"}
    - host: api.example.com
      pathPrefix: /search
      predicates:
        - Weight=search, 10
  check: {path: /health}
  nodes:
    - {id: api-next-1, region: local, zone: b, address: "127.0.0.1:8082"}
