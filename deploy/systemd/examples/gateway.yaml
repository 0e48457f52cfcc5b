# /etc/holdfast/gateway.yaml. Each ${lowercase-name} is a credential of the unit.
# Every local user can read this file, so keep secrets out of it.
spring:
  config:
    import: configtree:${CREDENTIALS_DIRECTORY}/
holdfast:
  access:
    service-token: ${gateway-token}
    tokens:
      - {name: admin, sha256: "${admin-token-sha256}", scopes: [admin]}
      - {name: read, sha256: "${read-token-sha256}", scopes: [read]}
      - {name: metrics, sha256: "${metrics-token-sha256}", scopes: [metrics]}
      - {name: gateway-stats, sha256: "${gateway-stats-token-sha256}", scopes: [gateway-stats]}
  gateway:
    # Lets a load balancer notice the failing readiness probe before the gateway stops.
    shutdown-delay: 10s
  services:
    region: http://control-1:9101,http://control-2:9101,http://control-3:9101
    health: http://control-1:9201,http://control-2:9201,http://control-3:9201
    failover: http://control-1:9301,http://control-2:9301,http://control-3:9301
