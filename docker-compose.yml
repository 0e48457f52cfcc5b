# Holdfast on one Docker engine, with two sample HTTP nodes and a three-node PostgreSQL cluster.
#   docker compose up --wait
#   docker compose exec region cat /etc/holdfast/secrets/admin-token
# With Prometheus, Alertmanager and Grafana:
#   COMPOSE_PROFILES=monitoring docker compose up --wait
# See docs/getting-started/compose.md.
name: holdfast

# Taken from the environment when set. The defaults are in deploy/images/Dockerfile.
x-base-images: &base-images
  JDK_IMAGE:
  JRE_IMAGE:
  POSTGRES_IMAGE:

x-container: &container
  # Holdfast's images are built locally.
  pull_policy: never
  restart: unless-stopped
  read_only: true
  # Netty loads its native transport from the temporary directory.
  tmpfs: ["/tmp:exec,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 30s

x-healthcheck: &healthcheck
  interval: 3s
  timeout: 3s
  # Ends with the first successful check. A process that cannot start exits, so this limits only slow starts.
  start_period: 30m

x-holdfast: &holdfast
  <<: *container
  mem_limit: 1g
  environment:
    HOLDFAST_ACCESS_SERVICETOKENFILE: /etc/holdfast/secrets/service-token
    HOLDFAST_STORE_URL: &store-url "jdbc:postgresql://store:5432/holdfast?user=holdfast_store&sslmode=verify-full\
      &sslfactory=dev.holdfast.platform.tls.PemSocketFactory&sslrootcert=/etc/holdfast/secrets/ca.crt\
      &sslcert=/etc/holdfast/secrets/tls.crt&sslkey=/etc/holdfast/secrets/tls.key"
    HOLDFAST_STORE_ENCRYPTIONKEYS: $${store-encryption-keys}
    HOLDFAST_SECRETFILES_DIRECTORY: /etc/holdfast/secrets/files
  volumes:
    - &settings ./deploy/compose/application.yaml:/opt/holdfast/config/application.yaml:ro,z
    - &secrets secrets:/etc/holdfast/secrets:ro
  networks: [default, store]
  depends_on:
    store: {condition: service_healthy}

x-database: &database
  <<: *container
  image: holdfast/node-agent:dev
  shm_size: 256m
  # Docker forwards lookups of a stopped container upstream, and a failover waits while a WAL receiver is in a lookup.
  dns_opt: ["timeout:1", "attempts:1"]
  healthcheck:
    <<: *healthcheck
    test: curl -fsS --cacert /etc/holdfast/secrets/ca.crt https://127.0.0.1:9401/readiness
  depends_on:
    secrets: {condition: service_completed_successfully}

x-agent: &agent
  SPRING_PROFILES_ACTIVE: agent
  HOLDFAST_AGENT_POSTGRES_SUPERUSERACCESS: ${HOLDFAST_SUPERUSER_ACCESS:-false}

x-web: &web
  <<: *container
  image: holdfast/sample-node:dev
  healthcheck:
    <<: *healthcheck
    test: curl -fsS http://127.0.0.1:8080/health
  # The classic builder builds independent services in parallel, and would compile the sources twice.
  depends_on:
    secrets: {condition: service_completed_successfully}

x-monitoring: &monitoring
  <<: *container
  profiles: [monitoring]
  pull_policy: missing
  mem_limit: 1g

services:
  secrets:
    <<: *container
    image: holdfast/node-agent:dev
    build: {context: ., dockerfile: deploy/images/Dockerfile, target: node-agent, args: *base-images}
    # The gateway and the database nodes each get a volume with the token hashes and only their own secrets.
    # Prometheus gets only its token, and runs as another user.
    # To rotate the tokens: docker compose run --rm -e ROTATE=1 secrets
    command:
      - sh
      - -ec
      - |
        cd /etc/holdfast/secrets
        # Version 0.1.0 kept the password here.
        [ ! -s postgres-password ] || [ -d clusters/db ] || install -D -m 600 postgres-password clusters/db/postgres-password
        generate-secrets $${ROTATE:+--rotate} --cluster db .
        install -C -m 600 -- *-sha256 gateway-token ../gateway-secrets
        install -C -m 600 -- admin-token-sha256 read-token-sha256 clusters/db/* ../database-secrets
        mkdir -p files
        [ -s files/app-password ] || { openssl rand -hex 24 >files/.new && mv files/.new files/app-password; }
        generate-certificate ../authority . control region health failover 127.0.0.1
        generate-certificate ../authority ../gateway-secrets gateway gateway localhost 127.0.0.1
        generate-certificate ../authority store store store
        generate-certificate ../authority ../database-secrets db db-1 db-2 db-3 gateway localhost 127.0.0.1
        install -C -m 644 -- metrics-token ca.crt ../prometheus-secrets
    restart: "no"
    network_mode: none
    volumes:
      - secrets:/etc/holdfast/secrets
      - gateway-secrets:/etc/holdfast/gateway-secrets
      - database-secrets:/etc/holdfast/database-secrets
      - prometheus-secrets:/etc/holdfast/prometheus-secrets
      - authority:/etc/holdfast/authority

  store:
    <<: *database
    command: store /etc/holdfast/secrets/store-password /etc/holdfast/secrets/store control
    volumes: [*secrets, "store:/var/lib/holdfast"]
    networks: [store]
    healthcheck:
      <<: *healthcheck
      test: pg_isready

  region:
    <<: *holdfast
    image: holdfast/region-service:dev
    build:
      context: .
      dockerfile: deploy/images/Dockerfile
      target: service
      args: {<<: *base-images, SERVICE: region-service}
    healthcheck:
      <<: *healthcheck
      test: curl -fsS --cacert /etc/holdfast/secrets/ca.crt https://127.0.0.1:9101/actuator/health/readiness

  health:
    <<: *holdfast
    image: holdfast/health-service:dev
    # health-service needs no service token.
    environment:
      HOLDFAST_STORE_URL: *store-url
      HOLDFAST_STORE_ENCRYPTIONKEYS: $${store-encryption-keys}
      HOLDFAST_SECRETFILES_DIRECTORY: /etc/holdfast/secrets/files
      # Adds the profile's Alertmanager as a receiver. The option --profile does not set this variable.
      SPRING_PROFILES_ACTIVE: ${COMPOSE_PROFILES:+monitoring}
    build:
      context: .
      dockerfile: deploy/images/Dockerfile
      target: service
      args: {<<: *base-images, SERVICE: health-service}
    healthcheck:
      <<: *healthcheck
      test: curl -fsS --cacert /etc/holdfast/secrets/ca.crt https://127.0.0.1:9201/actuator/health/readiness

  failover:
    <<: *holdfast
    image: holdfast/failover-service:dev
    build:
      context: .
      dockerfile: deploy/images/Dockerfile
      target: service
      args: {<<: *base-images, SERVICE: failover-service}
    healthcheck:
      <<: *healthcheck
      test: curl -fsS --cacert /etc/holdfast/secrets/ca.crt https://127.0.0.1:9301/actuator/health/readiness
    # Compose stops services in reverse order, so `down` does not trigger a failover.
    depends_on:
      store: {condition: service_healthy}
      db-1: {condition: service_started}
      db-2: {condition: service_started}
      db-3: {condition: service_started}

  declare:
    <<: *container
    image: holdfast/region-service:dev
    entrypoint: [holdfast]
    command:
      - apply
      - --filename=/declarations
      - --owner=compose
      - --prune
      - --wait
      - --timeout=10m
      - --allow-removals=${CONFIRM_REMOVALS:-}
      - --token-file=/etc/holdfast/secrets/admin-token
      - --ca-cert=/etc/holdfast/secrets/ca.crt
      - --server=https://region:9101
      - --failover-server=https://failover:9301
      - --health-server=https://health:9201
    restart: "no"
    volumes: [*secrets, "./deploy/compose/declarations:/declarations:ro,z"]
    depends_on:
      region: {condition: service_healthy}

  # `up --wait` waits for a job only if a service depends on it. The gateway must not, or a failing backup would keep it
  # from starting.
  declared:
    <<: *container
    image: holdfast/region-service:dev
    entrypoint: [sleep, infinity]
    stop_signal: SIGKILL
    network_mode: none
    depends_on:
      declare: {condition: service_completed_successfully}

  gateway:
    <<: *holdfast
    image: holdfast/gateway-service:dev
    build:
      context: .
      dockerfile: deploy/images/Dockerfile
      target: service
      args: {<<: *base-images, SERVICE: gateway-service}
    healthcheck:
      <<: *healthcheck
      test: curl -fsS --cacert /etc/holdfast/secrets/ca.crt https://127.0.0.1:9000/actuator/health/readiness
    depends_on:
      region: {condition: service_healthy}
    # Four times the default, so that requests do not wait behind busy databases and control services.
    cpu_shares: 4096
    # The gateway reads the routing feed, and has no access to the store.
    networks: [default]
    environment:
      HOLDFAST_ACCESS_SERVICETOKENFILE: /etc/holdfast/secrets/gateway-token
    volumes: [*settings, "gateway-secrets:/etc/holdfast/secrets:ro", "gateway:/var/lib/holdfast"]
    ports:
      - 127.0.0.1:${HOLDFAST_HTTP_PORT:-8080}:8080
      - 127.0.0.1:${HOLDFAST_CONTROL_PORT:-9000}:9000
      - 127.0.0.1:${HOLDFAST_READ_WRITE_PORT:-6432}:6432
      - 127.0.0.1:${HOLDFAST_READ_ONLY_PORT:-6433}:6433

  db-1:
    <<: *database
    environment: {<<: *agent, HOLDFAST_AGENT_NODE: db-1}
    volumes:
      - *settings
      - database-secrets:/etc/holdfast/secrets:ro
      - db-1:/var/lib/holdfast
      - backups:/var/lib/holdfast-backups

  db-2:
    <<: *database
    environment: {<<: *agent, HOLDFAST_AGENT_NODE: db-2}
    volumes:
      - *settings
      - database-secrets:/etc/holdfast/secrets:ro
      - db-2:/var/lib/holdfast
      - backups:/var/lib/holdfast-backups

  db-3:
    <<: *database
    environment: {<<: *agent, HOLDFAST_AGENT_NODE: db-3}
    volumes:
      - *settings
      - database-secrets:/etc/holdfast/secrets:ro
      - db-3:/var/lib/holdfast
      - backups:/var/lib/holdfast-backups

  web-1:
    <<: *web
    build: {context: ., dockerfile: deploy/images/Dockerfile, target: sample-node, args: *base-images}
    command: web-1 a 8080

  web-2:
    <<: *web
    command: web-2 b 8080

  prometheus:
    <<: *monitoring
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/holdfast/prometheus.yaml, --storage.tsdb.path=/prometheus]
    volumes:
      - ./deploy/compose/monitoring/prometheus.yaml:/etc/holdfast/prometheus.yaml:ro,z
      - ./helm/holdfast/files/prometheus-rules.yaml:/etc/holdfast/prometheus-rules.yaml:ro,z
      - prometheus-secrets:/etc/holdfast/secrets:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:${HOLDFAST_PROMETHEUS_PORT:-9090}:9090"]
    depends_on:
      secrets: {condition: service_completed_successfully}

  alertmanager:
    <<: *monitoring
    image: prom/alertmanager:v0.28.1
    command: [--config.file=/etc/holdfast/alertmanager.yaml, --storage.path=/alertmanager, --cluster.listen-address=]
    volumes:
      - ./deploy/compose/monitoring/alertmanager.yaml:/etc/holdfast/alertmanager.yaml:ro,z
      - alertmanager:/alertmanager
    ports: ["127.0.0.1:${HOLDFAST_ALERTMANAGER_PORT:-9093}:9093"]

  grafana:
    <<: *monitoring
    image: grafana/grafana:12.1.0
    # Everyone is a viewer, and there is no account with a default password.
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/holdfast/dashboards/holdfast-overview.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    volumes:
      - ./deploy/compose/monitoring/grafana-datasources.yaml:/etc/grafana/provisioning/datasources/holdfast.yaml:ro,z
      - ./deploy/compose/monitoring/grafana-dashboards.yaml:/etc/grafana/provisioning/dashboards/holdfast.yaml:ro,z
      - ./helm/holdfast/files/dashboards:/etc/holdfast/dashboards:ro,z
      - grafana:/var/lib/grafana
    ports: ["127.0.0.1:${HOLDFAST_GRAFANA_PORT:-3000}:3000"]

networks:
  store:

volumes:
  secrets:
  gateway-secrets:
  database-secrets:
  prometheus-secrets:
  authority:
  store:
  gateway:
  db-1:
  db-2:
  db-3:
  backups:
  prometheus:
  alertmanager:
  grafana:
