# A site with HSTS, a WebSocket path on a second cluster, and ACME challenges over plain HTTP.
# See docs/guides/migrating-proxies.md.
#   curl -i -H 'Host: social.example.com' http://127.0.0.1:8080/streaming
kind: Cluster
id: social
spec:
  routes:
    - host: social.example.com
      filters:
        - SetResponseHeader=Strict-Transport-Security, max-age=31536000; includeSubDomains
    - host: social.example.com
      pathPrefix: /assets
      filters:
        - SetResponseHeader=Strict-Transport-Security, max-age=31536000; includeSubDomains
        - RemoveRequestHeader=Cookie
    - host: social.example.com
      pathPrefix: /.well-known/acme-challenge
      allowHttp: true
    - host: social.example.com
      pathPrefix: /metrics
      filters:
        - SetResponseHeader=Strict-Transport-Security, max-age=31536000; includeSubDomains
      response: {status: 403}
  check: {path: /health}
  nodes:
    - {id: social-1, region: local, zone: a, address: "127.0.0.1:8081"}
---
kind: Cluster
id: streaming
spec:
  routes:
    - host: social.example.com
      pathPrefix: /streaming
      filters:
        - SetResponseHeader=Strict-Transport-Security, max-age=31536000; includeSubDomains
        - RemoveRequestHeader=Proxy
  check: {path: /health}
  nodes:
    - {id: streaming-1, region: local, zone: b, address: "127.0.0.1:8082"}
