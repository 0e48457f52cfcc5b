# Builds every Holdfast image. Use deploy/build-images or `docker compose build`; see docs/guides/images.md.
# The syntax is limited to what both BuildKit and the classic builder accept.
ARG JDK_IMAGE=eclipse-temurin:25.0.3_9-jdk-noble
ARG JRE_IMAGE=eclipse-temurin:25.0.3_9-jre-noble
ARG POSTGRES_IMAGE=postgres:18.6-trixie

# The jars are portable, so these two stages need no emulation. The classic builder does not set BUILDPLATFORM.
# Selects Maven's input, so that other changes do not invalidate the cached build. The context of
# `deploy/build-images --no-compile` has the jars instead.
FROM --platform=${BUILDPLATFORM:-linux} ${JDK_IMAGE} AS sources
WORKDIR /context
COPY . ./
RUN mkdir /source && if [ ! -e mvnw ]; then cp -a . /source; else \
    cp -a --parents mvnw .mvn pom.xml */pom.xml */*/pom.xml */src/main platform/*/src/main features \
    docs/openapi.yaml docs/runbooks docs/getting-started docs/guides docs/concepts docs/reference /source; fi

FROM --platform=${BUILDPLATFORM:-linux} ${JDK_IMAGE} AS build
COPY deploy/images/prepare-base /usr/local/sbin/
RUN prepare-base
WORKDIR /source
COPY --from=sources /source ./
RUN set -e; \
    modules="gateway-service health-service failover-service region-service control-plane node-agent"; \
    [ ! -e mvnw ] || ./mvnw -B -ntp -q -Dmaven.test.skip=true -pl "$(echo $modules | tr ' ' ,),kubernetes-controller" -am package; \
    for module in $modules; do \
      java -Djarmode=tools -jar "$module/target/$module.jar" extract --layers \
        --application-filename application.jar --destination "/layers/$module"; \
    done; \
    mkdir /layers/cli; cp -r cli/target/cli.jar cli/target/lib /layers/cli; \
    mkdir /layers/controller; cp -r kubernetes-controller/target/*.jar kubernetes-controller/target/lib /layers/controller; \
    javac -d /layers/sample-node quickstart-launcher/src/main/java/dev/holdfast/quickstart/node/SampleNode.java; \
    rm -rf ./*/target

FROM ${JRE_IMAGE} AS jre
COPY deploy/images/prepare-base /usr/local/sbin/
RUN prepare-base
WORKDIR /opt/holdfast

# The HTTP application behind the sample cluster. Arguments: NAME ZONE PORT.
FROM jre AS sample-node
COPY --from=build /layers/sample-node/ ./
ENV BIND_ADDRESS=0.0.0.0
USER 10001:10001
ENTRYPOINT ["java", "-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "dev.holdfast.quickstart.node.SampleNode"]

# The chart's controller, which is idle most of the time.
FROM jre AS kubernetes-controller
COPY --from=build /layers/controller/ ./
COPY deploy/jvm/common.options ./
LABEL org.opencontainers.image.title="Holdfast kubernetes-controller"
USER 10001:10001
ENTRYPOINT ["java", "@common.options", "-Xms16m", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-jar", "kubernetes-controller.jar"]

# node-agent with PostgreSQL and pgBackRest. The bundled store and the generation of secrets use this image too.
FROM ${POSTGRES_IMAGE} AS node-agent
COPY deploy/images/prepare-base /usr/local/sbin/
ARG PGBACKREST_VERSION
RUN prepare-base "pgbackrest${PGBACKREST_VERSION:+=$PGBACKREST_VERSION-*}" openssl
COPY --from=jre /opt/java /opt/java
ENV PATH=/opt/java/openjdk/bin:$PATH \
    HOLDFAST_COMPONENT=node-agent \
    PGDATA=/var/lib/holdfast/pgdata \
    PGHOST=/tmp \
    PGUSER=holdfast \
    PGDATABASE=postgres
WORKDIR /opt/holdfast
COPY --from=build /layers/node-agent/dependencies/ ./
COPY --from=build /layers/node-agent/snapshot-dependencies/ /layers/node-agent/application/ ./
COPY deploy/jvm jvm/
COPY deploy/images/holdfast-java /usr/local/bin/
RUN holdfast-java --train
COPY deploy/generate-certificate deploy/generate-secrets deploy/images/holdfast-postgres \
    deploy/images/holdfast-store-backup /usr/local/bin/
COPY node-agent/src/main/resources/dev/holdfast/agent/postgres/access/store-role.sql /usr/local/share/holdfast/
LABEL org.opencontainers.image.title="Holdfast node-agent"
USER 10001:10001
EXPOSE 5432 5433 9401
STOPSIGNAL SIGTERM
ENTRYPOINT ["holdfast-postgres"]
CMD ["agent"]

# One of gateway-service, health-service, failover-service, region-service and control-plane.
FROM jre AS service
COPY --from=build /layers/cli/ /opt/holdfast-cli/
COPY deploy/images/holdfast /usr/local/bin/
ARG SERVICE=gateway-service
ENV HOLDFAST_COMPONENT=${SERVICE}
COPY --from=build /layers/${SERVICE}/dependencies/ ./
COPY --from=build /layers/${SERVICE}/snapshot-dependencies/ /layers/${SERVICE}/application/ ./
COPY deploy/jvm jvm/
COPY deploy/images/holdfast-java /usr/local/bin/
RUN holdfast-java --train
LABEL org.opencontainers.image.title="Holdfast ${SERVICE}"
USER 10001:10001
ENTRYPOINT ["holdfast-java"]
