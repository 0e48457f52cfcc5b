# Set the nodes in spring.cloud.discovery.client.simple.instances.nodes[N].uri. The "route" profile uses only the first.
spring:
  main:
    banner-mode: "off"
  cloud:
    gateway:
      server:
        webflux:
          httpclient:
            connect-timeout: 500
            response-timeout: 2s
          routes:
            - id: nodes
              uri: lb://nodes
              predicates:
                - Path=/**
              filters:
                - name: CircuitBreaker
                  args:
                    name: nodes
                - name: Retry
                  args:
                    retries: 3
                    methods: GET
                    statuses: BAD_GATEWAY, SERVICE_UNAVAILABLE, GATEWAY_TIMEOUT
    circuitbreaker:
      # The bulkhead would limit concurrency to 25 requests.
      bulkhead:
        resilience4j:
          enabled: false
resilience4j:
  timelimiter:
    instances:
      nodes:
        timeout-duration: 8s
---
spring:
  config:
    activate:
      on-profile: route
  cloud:
    gateway:
      server:
        webflux:
          routes:
            - id: nodes
              uri: ${spring.cloud.discovery.client.simple.instances.nodes[0].uri}
              predicates:
                - Path=/**
