spring:
  application:
    name: failover-service
  config:
    import: classpath:holdfast-defaults.yaml,classpath:holdfast-store.yaml
server:
  port: 9301
