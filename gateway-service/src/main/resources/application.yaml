# Settings shared by both planes. See data-plane.yaml and control-plane.yaml for the settings of each plane.
spring:
  application:
    name: gateway-service
  main:
    banner-mode: "off"
  config:
    import: classpath:holdfast-defaults.yaml
holdfast:
  gateway:
    data-port: 8080
    control-port: 9000
    tcp:
      address: ${server.address:}
logging:
  level:
    # Logs a stack trace for each failed attempt, including those of the warm-up. Metrics and ejections report them.
    reactor.netty.http.client.HttpClientConnect: error
    # Logs a stack trace for each failed TLS handshake, with the bytes of a plain request, which can hold credentials.
    io.netty.handler.ssl.ApplicationProtocolNegotiationHandler: error
    # Warns of a deprecated annotation in Spring Cloud Gateway's own properties.
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error
management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,routingTable
