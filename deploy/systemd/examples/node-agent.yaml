# /etc/holdfast/node-agent.yaml. Each ${lowercase-name} is a credential of the unit.
spring:
  config:
    import: configtree:${CREDENTIALS_DIRECTORY}/
holdfast:
  access:
    tokens:
      - {name: metrics, sha256: "${metrics-token-sha256}", scopes: [metrics]}
      - {name: node-control, sha256: "${node-control-token-sha256}", scopes: [node-control]}
  agent:
    cluster: db
    # Change on each host.
    node: db-1
    state-directory: ${STATE_DIRECTORY}
    backup:
      # A restore that pauses before its cutover serves its copy here.
      preview-port: 5433
    postgres:
      # From postgresql.env.
      bin-dir: ${PGBIN}
      data-directory: ${PGDATA}
      # Remove if postgresql.conf is in the data directory.
      configuration-directory: /etc/postgresql/15/main
      port: 5432
      password: ${postgres-password}
      # systemd copies credentials when the unit starts, so restart the agent after you replace one.
      ssl-mode: verify-full
      ssl-cert: ${CREDENTIALS_DIRECTORY}/tls.crt
      ssl-key: ${CREDENTIALS_DIRECTORY}/tls.key
      ssl-root-cert: ${CREDENTIALS_DIRECTORY}/ca.crt
      common-names: {nodes: [db]}
      superuser-access: false
      # Must include all database hosts. Use CIDR ranges if they are in different subnets.
      replication-networks: [samenet]
