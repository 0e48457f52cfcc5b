# Settings shared by all Holdfast containers in docker-compose.yml. Each ${name} is a file in the container's
# secrets volume.
spring:
  config:
    import: configtree:/etc/holdfast/secrets/
  ssl:
    bundle:
      pem:
        internal:
          reload-on-update: true
          keystore: {certificate: /etc/holdfast/secrets/tls.crt, private-key: /etc/holdfast/secrets/tls.key, verify-keys: true}
          truststore: {certificate: /etc/holdfast/secrets/ca.crt}
holdfast:
  access:
    tokens:
      - {name: admin, sha256-file: /etc/holdfast/secrets/admin-token-sha256, scopes: [admin]}
      - {name: read, sha256-file: /etc/holdfast/secrets/read-token-sha256, scopes: [read]}
      - {name: metrics, sha256-file: /etc/holdfast/secrets/metrics-token-sha256, scopes: [metrics]}
      - {name: service, sha256-file: /etc/holdfast/secrets/service-token-sha256, scopes: [service]}
      - {name: gateway, sha256-file: /etc/holdfast/secrets/gateway-token-sha256, scopes: [gateway]}
      - {name: gateway-stats, sha256-file: /etc/holdfast/secrets/gateway-stats-token-sha256, scopes: [gateway-stats]}
  tls:
    bundle: internal
  # Mount a directory here for secret-file: references. See docs/guides/secrets.md.
  secret-files:
    directory: /etc/holdfast/secret-files
  services:
    region: https://region:9101
    health: https://health:9201
    failover: https://failover:9301
    gateways: https://gateway:9000
  health:
    observer:
      id: health-1
    monitor-role:
      ssl-cert: /etc/holdfast/secrets/tls.crt
      ssl-key: /etc/holdfast/secrets/tls.key
      ssl-root-cert: /etc/holdfast/secrets/ca.crt
  agent:
    cluster: db
    backup:
      preview-port: 5433
    postgres:
      password-file: /etc/holdfast/secrets/postgres-password
      ssl-mode: verify-full
      ssl-cert: /etc/holdfast/secrets/tls.crt
      ssl-key: /etc/holdfast/secrets/tls.key
      ssl-root-cert: /etc/holdfast/secrets/ca.crt
      common-names: {nodes: [db], monitor: [control]}
      hba:
        - hostssl all all samenet scram-sha-256
---
spring:
  config:
    activate:
      on-profile: agent
holdfast:
  access:
    tokens:
      - {name: admin, sha256-file: /etc/holdfast/secrets/admin-token-sha256, scopes: [admin]}
      - {name: read, sha256-file: /etc/holdfast/secrets/read-token-sha256, scopes: [read]}
      - {name: metrics, sha256-file: /etc/holdfast/secrets/metrics-token-sha256, scopes: [metrics]}
      - {name: node-control, sha256-file: /etc/holdfast/secrets/node-control-token-sha256, scopes: [node-control]}
---
spring:
  config:
    activate:
      on-profile: monitoring
holdfast:
  alerts:
    receivers:
      alertmanager: {type: alertmanager, url: "http://alertmanager:9093"}
