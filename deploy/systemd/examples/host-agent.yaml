# /etc/holdfast/host-agent.yaml. Each ${lowercase-name} is a credential of the unit.
spring:
  config:
    import: configtree:${CREDENTIALS_DIRECTORY}/
holdfast:
  access:
    tokens:
      - {name: read, sha256: "${read-token-sha256}", scopes: [read]}
      - {name: service, sha256: "${service-token-sha256}", scopes: [service]}
  agent:
    # Change on each host.
    host: app-1
    state-directory: ${STATE_DIRECTORY}
    run-as: holdfast-app
