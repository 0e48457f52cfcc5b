# /etc/holdfast/services.yaml, shared by the three control services. Each ${lowercase-name} is a credential of the
# unit. Every local user can read this file, so keep secrets out of it.
spring:
  config:
    import: configtree:${CREDENTIALS_DIRECTORY}/
  datasource:
    # Channel binding authenticates the server with the password, so a self-signed certificate is sufficient.
    url: jdbc:postgresql://store:5432/holdfast?sslmode=require&channelBinding=require
    password: ${store-password}
holdfast:
  store:
    encryption-keys: ${store-encryption-keys}
  access:
    service-token: ${service-token}
    tokens:
      - {name: admin, sha256: "${admin-token-sha256}", scopes: [admin]}
      - {name: read, sha256: "${read-token-sha256}", scopes: [read]}
      - {name: metrics, sha256: "${metrics-token-sha256}", scopes: [metrics]}
      - {name: service, sha256: "${service-token-sha256}", scopes: [service]}
      - {name: gateway, sha256: "${gateway-token-sha256}", scopes: [gateway]}
  services:
    region: http://control-1:9101,http://control-2:9101,http://control-3:9101
    health: http://control-1:9201,http://control-2:9201,http://control-3:9201
    failover: http://control-1:9301,http://control-2:9301,http://control-3:9301
    # A drain waits only for the gateways listed here.
    gateways: http://control-1:9000,http://control-2:9000,http://control-3:9000
  failover:
    # Change it on each host.
    location: main/a
  health:
    observer:
      # Change id and location on each host.
      id: control-1
      location: main/a
      declared: 3
