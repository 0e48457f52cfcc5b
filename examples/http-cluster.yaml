# An active-active HTTP cluster in front of two of the quickstart's sample nodes:
#   curl -H 'Host: web.example.com' http://127.0.0.1:8080/
kind: Cluster
id: web
spec:
  routes:
    - host: web.example.com
  check:
    path: /health
  balancing:
    policy: LEAST_REQUEST
  retries:
    maxAttempts: 2
  nodes:
    - {id: web-1, region: local, zone: a, address: "127.0.0.1:8081"}
    - {id: web-2, region: local, zone: b, address: "127.0.0.1:8082"}
