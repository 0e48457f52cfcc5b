# What all services have in common; each one's application.yaml imports it. docs/configuration.md explains every setting.
spring:
  datasource:
    url: ${HOLDFAST_STORE_URL:jdbc:postgresql://127.0.0.1:5432/holdfast}
    username: ${HOLDFAST_STORE_USERNAME:holdfast}
    password: ${HOLDFAST_STORE_PASSWORD:}
    hikari:
      pool-name: store
      maximum-pool-size: 10
      minimum-idle: 1
      # A service starts while the store is down: the pool opens its first connection when it is asked for one, and a
      # migration that finds no store is made up for when it is there.
      initialization-fail-timeout: -1
      # Milliseconds until a caller without a connection is told that the store is unavailable.
      connection-timeout: 3000
      validation-timeout: 1000
      keepalive-time: 30000
      max-lifetime: 600000
      idle-timeout: 300000
      # Defaults for every connection; a parameter of the same name in the URL goes before them. The URL may name several
      # hosts (jdbc:postgresql://a:5432,b:5432/holdfast): whichever is the primary is used, and found anew when it moves.
      data-source-properties:
        connectTimeout: "3"
        socketTimeout: "10"
        tcpKeepAlive: "true"
        targetServerType: primary
        # How long the driver may believe that a host is not the primary.
        hostRecheckSeconds: "1"
        ApplicationName: ${spring.application.name}
  jpa:
    open-in-view: false
    hibernate:
      ddl-auto: none
    properties:
      # Given, and not asked of the database, so that a service starts while the store is down.
      hibernate.boot.allow_jdbc_metadata_access: false
      jakarta.persistence.database-product-name: PostgreSQL
      jakarta.persistence.database-major-version: 14
  threads:
    virtual:
      enabled: true
  lifecycle:
    timeout-per-shutdown-phase: 10s
  main:
    banner-mode: "off"
  mvc:
    problemdetails:
      enabled: false
    # No form is ever read; the filter would answer a malformed one with 500.
    formcontent:
      filter:
        enabled: false
server:
  shutdown: graceful
  # On Kubernetes Spring Boot would otherwise believe the X-Forwarded-* headers of whoever sends them.
  forward-headers-strategy: none
  error:
    whitelabel:
      enabled: false
management:
  endpoints:
    web:
      exposure:
        include: health,prometheus,info
  endpoint:
    health:
      probes:
        enabled: true
      show-details: never
  otlp:
    metrics:
      export:
        enabled: false
  observations:
    enable:
      # A span and two timers for each of a dozen filters took longer than most answers.
      spring.security: false
  tracing:
    sampling:
      # Trace ids always stand in logs, problems and the journal; spans leave the process only where an exporter is set.
      probability: 1.0
logging:
  structured:
    format:
      console: ecs
  level:
    # Says again, as a warning, what the exception says.
    org.hibernate.orm.jdbc.error: "off"
springdoc:
  # Otherwise records with the same simple name silently share one schema.
  use-fqn: true
  override-with-generic-response: false
  default-produces-media-type: application/json
