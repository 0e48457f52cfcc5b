# An application under a path prefix, with an error page. See docs/guides/migrating-proxies.md.
#   curl -i -H 'Host: printer.example.com' http://127.0.0.1:8080/app/
kind: Cluster
id: printer
spec:
  routes:
    - host: printer.example.com
      pathPrefix: /app
      filters:
        - StripPrefix=1
        - SetRequestHeader=X-Script-Name, /app
        - RemoveRequestHeader=X-Scheme
        - MapRequestHeader=X-Forwarded-Proto, X-Scheme
      retries: {requestTimeout: 4m}
      fallback:
        body: <h1>The printer is offline</h1>
    - host: printer.example.com
      predicates:
        - Path=/
      filters:
        - RedirectTo=302, /app/
  check: {path: /health}
  nodes:
    - {id: printer-1, region: local, zone: a, address: "127.0.0.1:8081"}
