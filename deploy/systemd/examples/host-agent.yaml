# /etc/holdfast/host-agent.yaml. Each ${lowercase-name} is a credential of the unit.
spring:
  config:
    import: configtree:${CREDENTIALS_DIRECTORY}/
holdfast:
  access:
    tokens:
      - {name: metrics, sha256: "${metrics-token-sha256}", scopes: [metrics]}
      - {name: host-control, sha256: "${host-control-token-sha256}", scopes: [host-control]}
  agent:
    # Change on each host.
    host: app-1
    state-directory: ${STATE_DIRECTORY}
    run-as: holdfast-app
