spring:
  application:
    name: failover-service
  config:
    import: classpath:holdfast-defaults.yaml,classpath:holdfast-store.yaml
server:
  port: 9301
logging:
  level:
    # Warns on every connection to PgBouncer's admin console that its version is not a supported PostgreSQL version.
    org.postgresql.jdbc.PgConnection: error
    # Warns of each request to etcd that is abandoned because another member has responded. The caller logs failures.
    io.etcd.jetcd.impl: "off"
