#!/usr/bin/env bash
# Spring Boot 4.1.2, Spring Cloud Context 5.0.2.
#
# Expected: starting a child application leaves the log levels of its parent in place, as it does in plain Spring Boot.
# Observed: with spring-cloud-context on the class path, the child resets the logging system, although bootstrap is
# disabled. It does so before it inherits the parent's properties, so the parent's logging.level.* settings are lost.
#   without: ERROR
#   with: INFO
#
# Needs JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId><version>4.1.2</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-context</artifactId><version>5.0.2</version>
    </dependency>
  </dependencies>
</project>
END
cat >Levels.java <<'END'
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;

public class Levels {
    public static void main(String[] args) {
        org.slf4j.LoggerFactory.getLogger("sample");
        var parent = new SpringApplicationBuilder(Levels.class).properties("logging.level.sample=error").run();
        new SpringApplicationBuilder(Levels.class).parent(parent).run();
        var logger = parent.getBean(LoggingSystem.class).getLoggerConfiguration("sample");
        System.out.println(args[0] + ": " + logger.getEffectiveLevel());
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
mkdir cloud
mv lib/spring-cloud-context-* cloud
javac -proc:none -cp 'lib/*' Levels.java
{
  java -cp '.:lib/*' Levels without
  java -cp '.:lib/*:cloud/*' Levels with
} | grep -E '^with(out)?:' | tee observed
diff observed - <<<$'without: ERROR\nwith: INFO'
