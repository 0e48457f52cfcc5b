# Stand-ins for the upstream base images, for an engine without registry access. They are Debian 12 with PostgreSQL 15
# and the caller's JDK, with the paths and image settings that could affect Holdfast's Dockerfile. They include curl and
# pgBackRest, because builds have no network.
FROM stand-in-files AS jre
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin

FROM jre AS jdk
COPY --from=stand-in-maven / /root/.m2/
ENV MAVEN_ARGS=--offline

FROM stand-in-files AS postgres
RUN rm -r /opt/java
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/usr/lib/postgresql/15/bin
VOLUME /var/lib/postgresql
STOPSIGNAL SIGINT

# Testcontainers waits for the second "ready" message, because the upstream entrypoint starts a temporary server first.
FROM postgres AS testcontainers
USER postgres
ENV PGDATA=/tmp/data
ENTRYPOINT ["bash", "-ec", "initdb -E UTF8 -U $POSTGRES_USER --pwfile <(echo $POSTGRES_PASSWORD); \
  echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf; \
  pg_ctl start; createdb -U $POSTGRES_USER $POSTGRES_DB; pg_ctl stop; exec \"$@\" -h '*'", "entrypoint"]
