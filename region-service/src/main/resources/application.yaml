spring:
  application:
    name: region-service
  config:
    import: classpath:holdfast-defaults.yaml,classpath:holdfast-store.yaml
server:
  port: 9101
