# Defaults that the application.yaml of every service imports. See docs/reference/configuration.md.
spring:
  threads:
    virtual:
      enabled: true
  lifecycle:
    # How long in-flight requests may take during shutdown.
    timeout-per-shutdown-phase: 10s
  main:
    banner-mode: "off"
  mvc:
    problemdetails:
      enabled: false
    # No endpoint accepts form data, and the filter would respond to a malformed form with 500.
    formcontent:
      filter:
        enabled: false
server:
  shutdown: graceful
  # An access token lists the groups of its user.
  max-http-request-header-size: 64KB
  # On Kubernetes, Spring Boot would otherwise trust X-Forwarded-* headers from any client.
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
  prometheus:
    metrics:
      export:
        properties:
          # Prometheus 2.42, which Debian 12 ships, rejects the whole scrape if a timer's count has an exemplar.
          "[io.prometheus.exporter.exemplarsOnAllMetricTypes]": false
          # Each sample schedules a task, by default every 90 ms for each meter in use. Exemplars are kept for 7 s.
          "[io.prometheus.exemplars.sampleIntervalMilliseconds]": 5000
  observations:
    enable:
      # A span and two timers for each of a dozen filters cost more than handling most requests.
      spring.security: false
  tracing:
    sampling:
      # Logs, problem details and the journal always include trace IDs. Spans are exported only if an exporter is set.
      probability: 1.0
logging:
  structured:
    format:
      # One JSON object per line, in the Elastic Common Schema. Empty for plain text.
      console: ecs
  level:
    # Advises at every start to turn off the API documents, which are a feature.
    org.springdoc.core.events.SpringDocAppInitializer: error
springdoc:
  # Otherwise records with the same simple name silently share one schema.
  use-fqn: true
  override-with-generic-response: false
  default-produces-media-type: application/json
