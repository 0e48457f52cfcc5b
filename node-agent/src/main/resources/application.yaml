spring:
  application:
    name: node-agent
  config:
    import: classpath:holdfast-defaults.yaml
  autoconfigure:
    # The agent uses none of these, and its memory belongs to PostgreSQL.
    exclude:
      - org.springframework.boot.actuate.autoconfigure.endpoint.jackson.Jackson2EndpointAutoConfiguration
      - org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration
      - org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration
      - org.springframework.boot.micrometer.tracing.autoconfigure.otlp.OtlpExemplarsAutoConfiguration
      - org.springframework.boot.opentelemetry.autoconfigure.logging.OpenTelemetryLoggingAutoConfiguration
      - org.springframework.boot.opentelemetry.autoconfigure.logging.otlp.OtlpLoggingAutoConfiguration
      - org.springframework.boot.restclient.autoconfigure.RestTemplateAutoConfiguration
      - org.springframework.boot.restclient.autoconfigure.RestTemplateObservationAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration
springdoc:
  api-docs:
    # Only Holdfast calls the agent's API.
    enabled: false
server:
  port: 9401
