spring:
  main:
    banner-mode: off
  application:
    name: gateway-service
  web:
    resources:
      static-locations: classpath:/control-plane/
  cloud:
    gateway:
      server:
        webflux:
          httpclient:
            connect-timeout: 1000
            pool:
              type: fixed
              max-connections: 500
              acquire-timeout: 5000
              # A write on an idle connection to a partitioned replica waits for the request timeout and cannot be
              # retried. On a new connection, it moves to the next replica after the connect timeout.
              max-idle-time: 1s
server:
  port: ${holdfast.gateway.control-port}
  # On Kubernetes, Spring Boot would otherwise trust X-Forwarded-* headers from any client.
  forward-headers-strategy: none
  # An access token lists the groups of its user.
  max-http-request-header-size: 64KB
  netty:
    # Applies to connections with no in-flight request.
    idle-timeout: 75s
springdoc:
  # Otherwise records with the same simple name silently share one schema.
  use-fqn: true
  default-produces-media-type: application/json
  api-docs:
    # /v3/api-docs is docs/openapi.yaml, which covers all services.
    path: /v3/api-docs/gateway-service
  swagger-ui:
    path: /swagger-ui.html
    url: /v3/api-docs/swagger-ui
    disable-swagger-default-url: true
    persist-authorization: false
    oauth:
      client-id: ${holdfast.access.oidc.client-id:}
      use-pkce-with-authorization-code-grant: true
      scopes: [openid, profile]
    default-models-expand-depth: 0
    # Omits the top bar, whose logo has an inline style that the Content-Security-Policy blocks.
    layout: BaseLayout
