package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.GuidePage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs the previous version's Debian packages with the commands of the guides for the packages and for adoption,
 * upgrades them under load, and rolls them back. Each host is a container that runs systemd. To save CPU, the second
 * control host runs only a gateway. The load uses the gateway that is not being restarted, as a load balancer would.
 */
@Tag("system")
class PackagesIT {

    private static final List<String> CONTROL_HOSTS = List.of("control-1", "control-2");
    private static final List<String> DATABASE_HOSTS = List.of("db-1", "db-2", "db-3");
    private static final List<String> HOSTS = Stream.of(List.of("workstation", "store"), CONTROL_HOSTS, DATABASE_HOSTS)
            .flatMap(List::stream)
            .toList();

    private final String name = "holdfast-test-" + UUID.randomUUID().toString().substring(0, 8);
    private final Shell shell = new Shell(Map.of());
    private final GuidePage guide;

    PackagesIT() throws IOException {
        guide = GuidePage.read("guides/packages");
    }

    @Test
    void failsOverAndRestoresWithMixedVersionsAndRollsBack() throws Throwable {
        shell.require("docker info", "Install Docker Engine");
        UpgradeInputs versions = UpgradeInputs.find();
        try {
            startHosts(versions);
            installControlHosts();
            adoptDatabase();
            Installation installation = connect("control-2");
            installation.awaitVersions(versions.previous(), versions.previous());

            installPackages("current");
            installation.underLoad("upgrade the agents", this::restartAgents);
            installation.awaitVersions(versions.current(), versions.previous());
            failOver(installation);
            installation.dropTableAndRestore();

            restartControlHosts();
            installation.awaitVersions(versions.current(), versions.current());
            assertThat(countMigrations())
                    .isEqualTo(Integer.parseInt(shell.run("ls platform/core/src/main/resources/db/migration | wc -l")));

            installPackages("previous");
            restartControlHosts();
            installation.underLoad("roll back the agents", this::restartAgents);
            installation.awaitVersions(versions.previous(), versions.previous());
            failOver(installation);

            installPackages("current");
            restartControlHosts();
            failOver(installation);
            installation.underLoad("replace the shared tokens", this::replaceSharedTokens);
            installation.awaitVersions(versions.current(), versions.current());
            failOver(installation);

            on(
                    "db-1",
                    "apt-get purge -y holdfast-agent; test -z \"$(pgrep java)\"; pg_isready -h 127.0.0.1;"
                            + " test -s /etc/holdfast/secrets/postgres-password");
        } finally {
            removeHosts();
        }
    }

    private void startHosts(UpgradeInputs versions) throws Exception {
        shell.run("docker build -q -t holdfast-test-host - <testing/end-to-end/src/test/resources/host.Dockerfile");
        shell.run("docker network create " + name);
        for (String host : HOSTS) {
            shell.run(("docker run -d --cap-add SYS_ADMIN --security-opt apparmor=unconfined --cgroupns private"
                            + " -v /var/lib/postgresql --tmpfs /run --network %1$s --name %1$s-%2$s"
                            + " --hostname %2$s --network-alias %2$s -v %3$s/packages:/packages:ro"
                            + " -v %1$s-backups:/mnt/backups -v %1$s-secrets:/root/holdfast-secrets holdfast-test-host")
                    .formatted(name, host, versions.directory()));
            on(host, "ln -s /packages/previous ~/holdfast-release; install -d -m 700 /etc/holdfast/secrets");
        }
        on("workstation", guide.script("Get the packages", "Secrets"));
        // Both sets of packages have the current script. That of the previous version adds the shared tokens.
        shell.run("docker exec -i %s-workstation sh -s /root/holdfast-secrets <%s/previous/deploy/generate-secrets"
                .formatted(name, versions.directory()));
        for (String host : List.of("workstation", "store")) {
            shell.run("docker exec -d %s-%s /opt/java/openjdk/bin/jwebserver -b 0.0.0.0 -d /srv -o none -J-Xmx32m"
                    .formatted(name, host));
        }
    }

    private void installControlHosts() throws Exception {
        copySecrets("store", "store-password");
        on("store", "until pg_isready; do sleep 1; done\n" + guide.script("Store"));
        List<String> commands = guide.commands("Control hosts");
        for (String host : CONTROL_HOSTS) {
            copySecrets(host, "*-sha256 service-token gateway-token store-password store-encryption-keys");
            on(host, commands.get(0));
            on(
                    host,
                    "sed -i -E 's/,http:..control-3:[0-9]+//; s/,http:..control-2:9[1-3]01//; s/declared: 3/declared: 1/'"
                            + " /etc/holdfast/*.yaml");
        }
        on("control-1", commands.get(1));
        awaitReadiness("control-1");
        on("control-2", "systemctl enable --now holdfast@gateway");
        awaitReadiness("control-2");
        api(guide.commands("Verify").getLast() + """
                api PUT /clusters/web -d '{"routes": [{"pathPrefix": "/"}], "check": {"path": "/"}, "nodes": [
                  {"id": "web-1", "region": "main", "zone": "a", "address": "workstation:8000"},
                  {"id": "web-2", "region": "main", "zone": "b", "address": "store:8000"}]}'
                """);
    }

    private void adoptDatabase() throws Exception {
        GuidePage adoption = GuidePage.read("guides/adopt-postgresql");
        for (String host : DATABASE_HOSTS) {
            copySecrets(host, "clusters/db/*");
            copySecrets(host, "node-control-token-sha256");
            on(
                    host,
                    "until pg_isready; do sleep 1; done; echo 'host all all samenet scram-sha-256'"
                            + " >>/etc/postgresql/15/main/pg_hba.conf");
            on(
                    host,
                    host.equals("db-1")
                            ? adoption.script("Prepare the primary")
                            : adoption.commands("Prepare the primary").getLast()
                                    + adoption.script("Prepare the standbys"));
            List<String> start = adoption.commands("Start the agents");
            on(host, adoption.script("Disable Debian's unit") + start.get(0));
            // The test's writers use the superuser.
            on(host, "sed -i 's/superuser-access: false/superuser-access: true/' /etc/holdfast/node-agent.yaml");
            on(host, start.get(1));
        }
        on("db-1", adoption.commands("Start the agents").get(2));
        api(adoption.commands("Declare the cluster").getFirst());
        Installation installation = connect("control-1");
        installation.awaitHealthy();
        api(adoption.commands("Declare the cluster").getLast());
        api(adoption.commands("Enable failover").getFirst());
        await().atMost(TIMEOUT)
                .until(() -> installation
                                .database()
                                .primary()
                                .at("/guaranteed/standbys")
                                .size()
                        == 2);
        api(adoption.commands("Enable failover").getLast());
        awaitOperation(installation, "ROLLING_RESTART");
        installation.control().patch("/api/v1/clusters/db", """
                {"type": "POSTGRESQL", "backup": {"repository": {"directory": "/mnt/backups"}}}""");
        awaitOperation(installation, "BACKUP");
    }

    private void installPackages(String version) throws Exception {
        for (String host : HOSTS) {
            on(
                    host,
                    "ln -sfn /packages/" + version + " ~/holdfast-release\n"
                            + guide.commands("Upgrade").get(0));
        }
    }

    private void restartAgents() throws Exception {
        for (String host : DATABASE_HOSTS) {
            on(host, guide.commands("Upgrade").get(1));
        }
    }

    private void replaceSharedTokens() throws Exception {
        on("workstation", guide.script("Replace the shared tokens"));
        for (String host : DATABASE_HOSTS) {
            copySecrets(host, "clusters/db/node-control-token-sha256");
        }
        restartAgents();
    }

    private void restartControlHosts() throws Throwable {
        for (int i = 0; i < CONTROL_HOSTS.size(); i++) {
            String host = CONTROL_HOSTS.get(i);
            connect(CONTROL_HOSTS.get(1 - i)).underLoad("restart " + host, () -> {
                on(host, guide.commands("Upgrade").get(2));
                awaitReadiness(host);
            });
        }
    }

    private void failOver(Installation installation) throws Throwable {
        installation.underLoad("failover", () -> {
            String primary = installation.database().primaryNode();
            on(primary, "pkill -KILL -u postgres");
            installation.database().awaitPrimaryReplaced(primary, TIMEOUT);
        });
    }

    private static void awaitOperation(Installation installation, String type) {
        installation
                .control()
                .awaitOperation(
                        type,
                        operation -> operation.path("state").asString().equals("SUCCEEDED"),
                        TIMEOUT.multipliedBy(2));
    }

    private void awaitReadiness(String host) throws Exception {
        String commands = guide.commands("Verify").getFirst();
        on(host, host.equals("control-1") ? commands : commands.replace("9101 9201 9301 ", ""));
    }

    private int countMigrations() throws Exception {
        return Integer.parseInt(on(
                "store",
                "runuser -l postgres -c"
                        + " 'psql -XAt holdfast -c \"SELECT count(version) FROM flyway_schema_history\"'"));
    }

    private Installation connect(String host) throws Exception {
        String address = on(host, "hostname -i");
        return new Installation(
                "http://" + address + ":8080",
                new ControlApi("http://" + address + ":9000", on(host, "cat ~/holdfast-secrets/admin-token")),
                new InetSocketAddress(address, 6432),
                on(host, "cat ~/holdfast-secrets/clusters/db/postgres-password"));
    }

    private void copySecrets(String host, String files) throws Exception {
        on(host, "cd ~/holdfast-secrets; cp " + files + " /etc/holdfast/secrets");
    }

    /** Runs commands on the workstation, where the guide's function {@code api} is defined. */
    private void api(String commands) throws Exception {
        on("workstation", guide.commands("Verify").get(1) + commands);
    }

    private String on(String host, String commands) throws Exception {
        return shell.run(
                "docker exec -w /root %s-%s bash -eo pipefail -c %s".formatted(name, host, Shell.quote(commands)));
    }

    private void removeHosts() throws Exception {
        for (String host : HOSTS) {
            System.out.println(shell.attempt("docker exec %s-%s journalctl -n 100 -u 'holdfast*'".formatted(name, host))
                    .output());
            shell.attempt("docker rm -fv " + name + "-" + host);
        }
        shell.attempt("docker network rm %1$s; docker volume rm %1$s-backups %1$s-secrets".formatted(name));
    }
}
