<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- Plain text, because operators read this log to learn why a revision is not in effect. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %-5level %msg%n</pattern></encoder>
  </appender>
  <logger name="dev.holdfast" level="info"/>
  <!-- The libraries also throw the errors that they log. -->
  <root level="off"><appender-ref ref="console"/></root>
</configuration>
