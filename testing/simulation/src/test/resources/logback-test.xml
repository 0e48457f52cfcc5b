<?xml version="1.0" encoding="UTF-8"?>
<!-- What the simulated services would log is told by the story of a seed that fails. -->
<configuration>
  <root level="OFF"/>
</configuration>
