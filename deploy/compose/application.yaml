# Settings shared by all Holdfast containers in docker-compose.yml. Each ${name} is a file in the secrets volume.
spring:
  config:
    import: configtree:/etc/holdfast/secrets/
  datasource:
    url: jdbc:postgresql://store:5432/holdfast
    password: ${store-password}
holdfast:
  access:
    service-token: ${service-token}
    tokens:
      - {name: admin, sha256: "${admin-token-sha256}", scopes: [admin]}
      - {name: read, sha256: "${read-token-sha256}", scopes: [read]}
      - {name: service, sha256: "${service-token-sha256}", scopes: [service]}
  services:
    region: http://region:9101
    health: http://health:9201
    failover: http://failover:9301
    gateways: http://gateway:9000
  health:
    observer:
      id: health-1
  agent:
    cluster: db
    postgres:
      password: ${postgres-password}
      hba:
        - host all all samenet scram-sha-256
