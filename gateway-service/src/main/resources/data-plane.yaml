spring:
  main:
    banner-mode: "off"
  web:
    resources:
      # Otherwise the data port would serve classpath resources such as Swagger UI.
      add-mappings: false
  cloud:
    gateway:
      server:
        webflux:
          # A single route handles all clusters, so its filters never change.
          route-filter-cache-enabled: true
          predicate:
            weight:
              enabled: false
          # These filters are not needed, because the routing table selects the node.
          global-filter:
            adapt-cached-body:
              enabled: false
            remove-cached-body:
              enabled: false
            route-to-request-url:
              enabled: false
            forward-routing:
              enabled: false
            forward-path:
              enabled: false
            websocket-routing:
              enabled: false
server:
  port: ${holdfast.gateway.data-port}
  # On Kubernetes, Spring Boot would otherwise trust X-Forwarded-* headers from any client. The gateway handles the
  # headers of trusted proxies itself.
  forward-headers-strategy: none
  http2:
    enabled: true
