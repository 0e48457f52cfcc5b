package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.GuidePage;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code docker-compose.yml} on the current Docker engine, as a separate project on free ports. */
@Tag("system")
class ComposeIT {

    private static final String UP = "docker compose up --wait --wait-timeout 300";

    private final Shell shell = new Shell(Map.of(
            "COMPOSE_PROJECT_NAME",
                    "holdfast-test-" + UUID.randomUUID().toString().substring(0, 8),
            "HOLDFAST_SUPERUSER_ACCESS", "true",
            "HOLDFAST_HTTP_PORT", "0",
            "HOLDFAST_CONTROL_PORT", "0",
            "HOLDFAST_READ_WRITE_PORT", "0",
            "HOLDFAST_READ_ONLY_PORT", "0"));

    @Test
    void keepsItsDataOverKilledContainersRestartAndRestore() throws Throwable {
        shell.require("docker compose version && docker info", "Install Docker Engine with the Compose plugin");
        try {
            shell.run(UP + " --build");
            Installation first = connect();
            assertGatewayIsConfined();
            assertThat(shell.run(
                            "docker compose exec -T -e PGPASSWORD=" + secret("files/app-password") + " db-1 psql -XAt"
                                    + " 'host=gateway port=6432 user=app dbname=app sslmode=verify-full"
                                    + " sslrootcert=/etc/holdfast/secrets/ca.crt' -c 'SHOW is_superuser'"))
                    .isEqualTo("off");
            assertThat(shell.run("docker compose exec -T region holdfast status --server https://gateway:9000"
                            + " --token-file /etc/holdfast/secrets/admin-token"))
                    .contains("Cluster db", "PRIMARY");
            first.underLoad("docker kill", () -> killAndRestart(first));
            rotateTokens();
            String rows = first.checksum();
            String failover = connect().database().latestReport().path("id").asString();

            shell.run("docker compose down");
            shell.run(UP);

            Installation second = connect();
            second.awaitHealthy();
            assertThat(second.password()).isEqualTo(first.password());
            assertThat(second.checksum()).isEqualTo(rows);
            assertThat(second.control()
                            .get("/api/v1/failovers/" + failover)
                            .path("state")
                            .asString())
                    .isEqualTo("COMPLETED");
            restoreDroppedTable(second);

            second.underLoad("change the layout", () -> {
                shell.run(UP.replace(" up", " -f docker-compose.yml -f deploy/compose/compact.yaml up")
                        + " --remove-orphans");
                assertThat(shell.run("docker compose ps --format '{{.Image}}'"))
                        .contains("control-plane")
                        .doesNotContain("failover-service", "health-service", "region-service");
                String primary = second.database().primaryNode();
                second.awaitHealthy();
                second.database().switchover();
                second.database().awaitPrimaryReplaced(primary, Installation.TIMEOUT);
                second.awaitHealthy();
                shell.run(UP);
            });
        } finally {
            System.out.println(shell.attempt("docker compose logs --tail 200").output());
            shell.run("docker compose down --volumes --timeout 0");
        }
    }

    @Test
    void followsTheGettingStartedPage() throws Exception {
        shell.require(
                "docker compose version && docker info && psql --version", "Install Docker with Compose, and psql");
        GuidePage page = GuidePage.read("getting-started/compose");
        String script = page.blocks("sh").getFirst() + page.script("Try a failover", "Backups", "Stop Holdfast");
        try {
            String output = shell.runBash("port() { docker compose port gateway $1 | cut -d: -f2; }\n"
                    + script.replaceAll("(127.0.0.1:|-p )(8080|9000|6432)", "$1\\$(port $2)")
                            .replaceAll("'(https?://[^']*)'", "\"$1\""));

            assertThat(output).contains("web-", "\"formerPrimary\":\"db-1\"", "\"windows\"");
        } finally {
            shell.run("docker compose down --volumes --timeout 0");
        }
    }

    private void restoreDroppedTable(Installation installation) throws Exception {
        assertThat(shell.run("docker compose exec -T db-1 ls /var/lib/holdfast-backups/backup/db"))
                .as("the repository of pgBackRest")
                .contains("backup.info");
        installation.dropTableAndRestore();
    }

    private void assertGatewayIsConfined() throws Exception {
        assertThat(shell.run("docker compose exec -T gateway ls /etc/holdfast/secrets")
                        .lines())
                .filteredOn(file -> !file.endsWith("-sha256"))
                .containsExactly("ca.crt", "gateway-token", "tls.crt", "tls.key");
        assertThat(shell.run("docker compose exec -T gateway sh -c 'env; cat config/application.yaml'"))
                .doesNotContain("HOLDFAST_STORE", "jdbc:");
        assertThat(shell.run("docker compose exec -T db-1 ls /etc/holdfast/secrets")
                        .lines())
                .filteredOn(file -> !file.endsWith("-sha256"))
                .containsExactly("agent-token", "ca.crt", "postgres-password", "tls.crt", "tls.key");
        String curl =
                "docker compose exec -T gateway curl -s --cacert /etc/holdfast/secrets/ca.crt -o /dev/null -w '%{http_code}'"
                        + " -H 'Authorization: Bearer " + secret("gateway-token") + "' ";
        assertThat(shell.run(curl + "-X PUT https://region:9101/api/v1/regions/other"))
                .isEqualTo("403");
        assertThat(shell.run(curl + "-X POST https://db-1:9401/api/v1/agent/commands"))
                .isEqualTo("401");
    }

    /** After two rotations the first tokens are revoked, so the switchover needs every process to have reloaded. */
    private void rotateTokens() throws Throwable {
        Installation outdated = connect();
        for (int rotation = 0; rotation < 2; rotation++) {
            connect().underLoad("rotate tokens", () -> shell.run("docker compose run --rm -T -e ROTATE=1 secrets"));
        }
        await().atMost(Installation.TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() -> outdated.control().get("/api/v1/regions"))
                        .hasMessageContaining("401"));
        DatabaseControl database = connect().database();
        String primary = database.primaryNode();
        database.switchover();
        database.awaitPrimaryReplaced(primary, Installation.TIMEOUT);
        connect().awaitHealthy();
    }

    private void killAndRestart(Installation installation) throws Exception {
        String primary = installation.database().primaryNode();
        shell.run("docker kill $(docker compose ps -q web-1 " + primary + ")");
        installation.database().awaitPrimaryReplaced(primary, Installation.TIMEOUT);

        // Docker assigns the lowest free address, so this order makes the two containers swap theirs.
        shell.run("docker start $(docker compose ps -aq " + primary + ") $(docker compose ps -aq web-1)");
        installation.awaitHealthy();
        await("the gateway finds web-1 at its new address")
                .atMost(Installation.TIMEOUT)
                .until(() -> Http.get(installation.gateway() + "/").body().contains("web-1"));
    }

    private Installation connect() throws Exception {
        URI listener = published(6432);
        return new Installation(
                published(8080).toString(),
                ControlApi.overTls(published(9000).getAuthority(), secret("admin-token"), secret("ca.crt")),
                new InetSocketAddress(listener.getHost(), listener.getPort()),
                secret("clusters/db/postgres-password"));
    }

    private URI published(int port) throws Exception {
        String address = shell.run("docker compose port gateway " + port);
        assertThat(address).startsWith("127.0.0.1:");
        return URI.create("http://" + address);
    }

    private String secret(String name) throws Exception {
        return shell.run("docker compose exec -T region cat /etc/holdfast/secrets/" + name);
    }
}
