# Store defaults that the application.yaml of every control service imports. See docs/reference/configuration.md.
spring:
  datasource:
    # PostgreSQL 14 or later.
    url: ${HOLDFAST_STORE_URL:jdbc:postgresql://127.0.0.1:5432/holdfast}
    # The control services need permission to create tables.
    username: ${HOLDFAST_STORE_USERNAME:holdfast}
    password: ${HOLDFAST_STORE_PASSWORD:}
    hikari:
      pool-name: store
      # Per process, and at least 3. The change feed uses one more connection.
      maximum-pool-size: 10
      minimum-idle: 1
      # Lets a service start while the store is down: the pool connects on first use, and migrations are deferred
      # until the store is reachable.
      initialization-fail-timeout: -1
      # Without it, HikariCP 7.0 reads the level from its first connection. If that one is lost meanwhile, as in a
      # failover of the store, every later connection fails with "Transaction isolation level -1 not supported".
      transaction-isolation: TRANSACTION_READ_COMMITTED
      # Milliseconds that a caller waits for a connection before the store is reported as unavailable.
      connection-timeout: 3000
      validation-timeout: 1000
      keepalive-time: 30000
      max-lifetime: 600000
      idle-timeout: 300000
      # Connection defaults, which URL parameters override. If the URL lists several hosts
      # (jdbc:postgresql://a:5432,b:5432/holdfast), the service monitors all of them and follows the primary.
      data-source-properties:
        # Seconds, for each host.
        connectTimeout: "3"
        # Seconds. Limits how long a frozen store goes unnoticed. With TLS 1.3, the driver waits twice as long.
        socketTimeout: "10"
        tcpKeepAlive: "true"
        targetServerType: primary
        # Seconds for which the driver caches the role of a host.
        hostRecheckSeconds: "1"
        ApplicationName: ${spring.application.name}
  flyway:
    postgresql:
      # With a transactional lock, Flyway 12.4 commits a migration and its history row on separate connections. A
      # failure between the two commits leaves a schema that can never be migrated.
      transactional-lock: false
  jpa:
    open-in-view: false
    hibernate:
      ddl-auto: none
    properties:
      # Every write is flushed at once, so a query need not check the loaded rows for changes.
      org.hibernate.flushMode: COMMIT
      # Configured instead of queried from the database, so that a service can start while the store is down.
      hibernate.boot.allow_jdbc_metadata_access: false
      jakarta.persistence.database-product-name: PostgreSQL
      jakarta.persistence.database-major-version: 14
logging:
  level:
    # This logger only repeats the exception message as a warning.
    org.hibernate.orm.jdbc.error: "off"
    # The rest is for failover-service. In the control plane, the levels of the last service to start apply to all.
    # Warns on every connection to PgBouncer's admin console that its version is not a supported PostgreSQL version.
    org.postgresql.jdbc.PgConnection: error
    # Warns of each request to etcd that is abandoned because another member has responded. The caller logs failures.
    io.etcd.jetcd.impl: "off"
