<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging is off because a failing seed prints its own event trace. -->
<configuration>
  <root level="OFF"/>
</configuration>
