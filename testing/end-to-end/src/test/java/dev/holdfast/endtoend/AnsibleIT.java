package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Installs and operates three hosts with the Ansible collection and its default settings. The tests build on one another. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AnsibleIT {

    private static final String ADDRESS = "10.77.0.10";
    private static final String FLOATING = "holdfast_address: " + ADDRESS + "\n";
    private static final String ONE_DATABASE = "holdfast_databases: {db: {port: 5432}}\n";
    private static final String COUNT_STANDBYS = "SELECT count(*) FROM pg_stat_replication";

    /** Twelve JVMs start on this machine's cores. */
    private static final Duration TIMEOUT = Duration.ofMinutes(12);

    private static final int INSTALLATION = 2;
    private static final int REQUESTS_PER_SECOND = 5;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(400);

    private final List<HttpServer> webNodes = new ArrayList<>();
    private Path directory;
    private AnsibleHosts hosts;

    @SuppressWarnings("NullAway.Init") // The test of the installation sets it.
    private ControlApi control;

    @BeforeAll
    void startHosts(@TempDir Path temporary) throws Exception {
        directory = temporary;
        hosts = new AnsibleHosts(directory);
        hosts.shell().require("gitea --version && named -v && dig -v", "Install Gitea, bind9 and bind9-dnsutils");
        for (int number = 1; number <= 3; number++) {
            hosts.start("host-" + number, "10.77.0.1" + number);
        }
    }

    @BeforeEach
    void skipWithoutAnInstallation(TestInfo test) {
        int order =
                test.getTestMethod().orElseThrow().getAnnotation(Order.class).value();
        assumeTrue(order <= INSTALLATION || control != null, "The installation has failed");
    }

    @AfterAll
    void removeHosts() throws Exception {
        webNodes.forEach(node -> node.stop(0));
        if (hosts != null) {
            hosts.remove();
        }
    }

    @Test
    @Order(1)
    void namesAWrongAddressPortDiskAndVersionBeforeAnyChange() throws Exception {
        hosts.writeInventory("holdfast_address: " + AnsibleHosts.ROUTER + "\n" + ONE_DATABASE);
        assertThat(hosts.attempt("install").output()).contains("Another machine uses " + AnsibleHosts.ROUTER);
        hosts.writeInventory("holdfast_address: 10.78.0.10\n" + ONE_DATABASE);
        assertThat(hosts.attempt("install").output()).contains("must be in the host's subnet");
        hosts.writeInventory(FLOATING + ONE_DATABASE + "holdfast_min_free_space: 1000000");
        hosts.on("host-2", "systemd-run --unit busy python3 -m http.server 5432");
        hosts.on("host-3", """
                mkdir -p old/DEBIAN
                printf '%s\\n' 'Package: holdfast-control-plane' 'Version: 9.0.0' 'Architecture: all' >old/DEBIAN/control
                dpkg-deb --build old && dpkg --install old.deb""");

        Shell.Result result = hosts.attempt("install");

        assertThat(result.status()).isNotZero();
        assertThat(result.output())
                .contains(
                        "listen on the ports [5432]", "less than holdfast_min_free_space", "Version 9.0.0 is installed")
                .doesNotContainPattern("changed=[1-9]");
        hosts.on("host-2", "systemctl stop busy");
        hosts.on("host-3", "dpkg --purge holdfast-control-plane");
    }

    @Test
    @Order(1)
    void distinguishesAWrongClockFromASlowHost() throws Exception {
        hosts.writeInventory(FLOATING + ONE_DATABASE);
        String replaceDate = "echo -e '#!/bin/sh\\n%s' | install /dev/stdin /usr/local/bin/date";
        hosts.on("host-1", replaceDate.formatted("sleep 15; /bin/date $*"));
        hosts.on("host-2", replaceDate.formatted("/bin/date -d 4minutes $*"));

        String output = hosts.attempt("install").output();

        hosts.on("host-1", "rm /usr/local/bin/date");
        hosts.on("host-2", "rm /usr/local/bin/date");
        assertThat(output)
                .containsPattern("fatal: .host-2.*The clock differs from the other hosts")
                .doesNotContainPattern("fatal: .host-[13]");
    }

    @Test
    @Order(INSTALLATION)
    void installsWithoutARisk() throws Exception {
        hosts.writeInventory(FLOATING + ONE_DATABASE);

        String output = hosts.play("install");

        control = ControlApi.overTls(
                ADDRESS + ":9000",
                Files.readString(hosts.secret("admin-token")),
                Files.readString(hosts.secret("authority/ca.crt")));
        control.put(
                "/api/v1/clusters/web",
                "{\"routes\": [{\"pathPrefix\": \"/\"}], \"check\": {\"path\": \"/\"}, \"nodes\": [%s, %s]}"
                        .formatted(startWebNode(1), startWebNode(2)));
        assertThat(output)
                .contains("Console: https://" + ADDRESS + ":9000/", "postgresql://db@" + ADDRESS, "No risks found.");
        awaitHealthy();
    }

    @Test
    @Order(3)
    void changesNothingInASecondRun() throws Exception {
        assertThat(hosts.play("install")).contains("changed=0").doesNotContainPattern("changed=[1-9]");

        Path key = hosts.secret("clusters/db/backup-key");
        Path kept = Files.move(key, directory.resolve("backup-key"));
        assertThat(hosts.attempt("install").output()).contains("of existing databases are missing");
        Files.move(kept, key);
    }

    @Test
    @Order(4)
    void servesGiteaWithAVerifiedCertificate() throws Exception {
        new Gitea(ADDRESS + ":5432", "db", password(), hosts.secret("authority/ca.crt"))
                .assertWorks(hosts.shell(), directory);
    }

    /** Precedes the reboot, after which twelve JVMs compile on this machine's cores and delay requests for minutes. */
    @Test
    @Order(5)
    void rotatesTheCertificatesWithoutAFailedRequest() throws Throwable {
        List<String> before = servedCertificates();

        LoadReport requests = underLoad("rotate", () -> {
            hosts.play("rotate_certificates");
            eventually().untilAsserted(() -> assertThat(servedCertificates()).doesNotContainAnyElementsOf(before));
        });

        assertThat(requests.errors()).isEmpty();
    }

    @Test
    @Order(6)
    void upgradesAndRollsBackWithoutAFailedRequest() throws Throwable {
        String current = packageVersion();
        String next = current.replaceFirst("^(\\d+\\.\\d+).*", "$1.99");

        changeVersion("upgrade -e holdfast_packages=" + hosts.repackage(next), next);
        changeVersion("upgrade", current);
    }

    private void changeVersion(String playbook, String version) throws Throwable {
        String pids = "pgrep java";
        List<String> before = hosts.on("host-1", pids).lines().toList();

        assertThat(underLoad("change to " + version, () -> hosts.play(playbook)).errors())
                .isEmpty();

        assertThat(packageVersion()).isEqualTo(version);
        assertThat(hosts.on("host-1", pids).lines()).hasSameSizeAs(before).doesNotContainAnyElementsOf(before);
        assertNoRisk();
    }

    private String packageVersion() throws Exception {
        return hosts.on("host-3", "dpkg-query --show --showformat '${Version}' holdfast-agent");
    }

    @Test
    @Order(7)
    void resumesAfterEachHostIsCutOff() throws Throwable {
        for (String host : hosts.names()) {
            String other = host.equals("host-1") ? "host-2" : "host-1";
            if (!new DatabaseControl(control).primaryNode().equals("db-" + host)) {
                hosts.on(other, "holdfast switchover db --to db-" + host + " --wait");
            }
            underLoad("cut off " + host, () -> {
                hosts.cut(host);
                try {
                    eventually().untilAsserted(() -> {
                        assertThat(new DatabaseControl(control).primaryNode()).isNotEqualTo("db-" + host);
                        assertServing();
                    });
                } finally {
                    hosts.mend(host);
                }
            });
        }
    }

    /** While the gateway at the floating address is down, its host forwards new connections to another one. */
    @Test
    @Order(8)
    void resetsAConnectionThatWasForwardedToALostHost() throws Exception {
        awaitHealthy();
        String holder = findHost("ip address show to " + ADDRESS);
        hosts.on(holder, "systemctl stop holdfast@gateway");
        try (Socket socket = new Socket(ADDRESS, 80)) {
            String target = findHost("ss -Htn sport = :80 and dport = :" + socket.getLocalPort());
            hosts.cut(target);
            try {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write('G');

                assertThatThrownBy(socket.getInputStream()::read).hasMessage("Connection reset");
            } finally {
                hosts.mend(target);
            }
        } finally {
            hosts.on(holder, "systemctl start holdfast@gateway");
        }
    }

    /** Returns the first host on which the command prints anything. */
    private String findHost(String command) throws Exception {
        for (String host : hosts.names()) {
            if (!hosts.on(host, command).isEmpty()) {
                return host;
            }
        }
        throw new AssertionError("No host has output for: " + command);
    }

    @Test
    @Order(9)
    void replacesALostHost() throws Throwable {
        underLoad("replace host-2", () -> {
            hosts.start("host-2", "10.77.0.22");
            assertThat(hosts.attempt("install").output()).contains("holdfast_replace=host-2");
            hosts.play("replace_host -e holdfast_replace=host-2");
        });
        assertNoRisk();
    }

    /** The database is removed before a host is added, because twenty JVMs overload two cores. */
    @Test
    @Order(10)
    void addsAndRemovesADatabase() throws Exception {
        hosts.writeInventory(FLOATING + "holdfast_databases: {db: {port: 5432}, orders: {port: 5442}}\n");

        assertThat(hosts.play("install")).contains("postgresql://orders@" + ADDRESS + ":5442");

        assertThat(query("orders", 5442, COUNT_STANDBYS)).isEqualTo("2");

        hosts.on("host-1", "holdfast delete cluster orders --confirm orders");
        for (String host : hosts.names()) {
            hosts.on(
                    host,
                    "systemctl disable --now holdfast-node-agent@orders; systemctl stop holdfast-postgresql@orders");
        }
        hosts.writeInventory(FLOATING + ONE_DATABASE);
        hosts.play("install -e holdfast_forget=orders");

        assertNoRisk();
    }

    @Test
    @Order(11)
    void recoversFromTheRebootOfAllHosts() throws Throwable {
        underLoad("reboot", hosts::reboot);
        assertNoRisk();
    }

    @Test
    @Order(12)
    void addsAHost() throws Exception {
        hosts.start("host-4", "10.77.0.14");
        hosts.writeInventory(FLOATING + ONE_DATABASE);

        hosts.play("install");

        assertThat(query("db", 5432, COUNT_STANDBYS)).isEqualTo("3");
    }

    @Test
    @Order(13)
    void publishesTheHealthyGatewaysInDns() throws Exception {
        String secret = "YSBzZWNyZXQgb2Ygc29tZSBsZW5ndGggZm9yIHRlc3Rz";
        Files.writeString(directory.resolve("zone"), "@ 60 SOA ns admin 1 60 60 600 1\n@ NS ns\nns A 127.0.0.1\n");
        Path settings = Files.writeString(
                directory.resolve("named.conf"), """
                options { directory "%s"; pid-file none; session-keyfile none; recursion no; dnssec-validation no;
                  listen-on port 5353 { %s; }; };
                controls { };
                key holdfast { algorithm hmac-sha256; secret "%s"; };
                zone "example.org" { type primary; file "zone"; update-policy { grant holdfast zonesub ANY; }; };
                """.formatted(directory, AnsibleHosts.ROUTER, secret));
        Process server = new ProcessBuilder("named", "-4", "-f", "-c", settings.toString()).start();
        try {
            hosts.writeInventory(ONE_DATABASE + """
                    holdfast_name: holdfast.example.org
                    holdfast_dns: {server: %s, port: 5353, zone: example.org, key_name: holdfast, secret: %s}
                    """.formatted(AnsibleHosts.ROUTER, secret));
            hosts.play("install");
            String lookup = "dig +short -p 5353 @" + AnsibleHosts.ROUTER + " holdfast.example.org";
            eventually()
                    .untilAsserted(
                            () -> assertThat(hosts.shell().run(lookup).lines()).hasSize(4));
            for (String host : hosts.names()) {
                assertThat(hosts.on(host, "ip address")).doesNotContain(ADDRESS + "/");
            }

            hosts.cut("host-3");

            eventually()
                    .untilAsserted(() -> assertThat(hosts.shell().run(lookup).lines())
                            .containsExactlyInAnyOrder("10.77.0.11", hosts.address("host-2"), "10.77.0.14"));
        } finally {
            server.destroy();
        }
    }

    /** Runs the action while clients use the floating address, asserts that no row is lost, and returns the requests. */
    private LoadReport underLoad(String name, Executable action) throws Throwable {
        awaitHealthy();
        var target = new WriteTraffic.Target(
                new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 5432), Map.of(), password(), Optional.of("db"));
        try (WriteTraffic writers = new WriteTraffic(target, WRITE_INTERVAL);
                OpenLoopLoad load =
                        OpenLoopLoad.start(List.of("https://" + ADDRESS), REQUESTS_PER_SECOND, control.http())) {
            writers.start();
            load.runFor(Duration.ofSeconds(3));
            action.execute();
            awaitHealthy();
            LoadReport requests = load.stop();
            WriteTraffic.Result rows = writers.finish();
            System.out.println(name + ": " + requests + "; " + rows);
            assertThat(rows.acknowledged()).isPositive();
            assertThat(rows.lost()).isEmpty();
            assertThat(rows.splitBrain()).isEmpty();
            return requests;
        }
    }

    /** Also acknowledges the failovers, too many of which would block the next one. */
    private void awaitHealthy() throws Exception {
        eventually().untilAsserted(() -> {
            assertThat(DatabaseControl.isHealthy(new DatabaseControl(control).primary(), 2))
                    .isTrue();
            JsonNode store = control.get("/api/v1/store");
            assertThat(store.at("/readiness/status").asString()).as("%s", store).isEqualTo("READY");
            assertThat(control.votingObservers()).hasSize(3);
            assertServing();
            new DatabaseControl(control).acknowledgeFailovers();
        });
    }

    private void assertServing() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + ADDRESS))
                .timeout(OpenLoopLoad.TIMEOUT)
                .build();
        assertThat(control.http().send(request, BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
        query("db", 5432, "SELECT pg_current_xact_id()");
    }

    private void assertNoRisk() {
        eventually()
                .untilAsserted(
                        () -> assertThat(hosts.on("host-1", "holdfast doctor")).isEqualTo("No risks found."));
    }

    private String query(String database, int port, String sql) throws Exception {
        return hosts.shell()
                .run(("PGPASSWORD=$(cat %s) timeout 20 psql -XAt"
                                + " 'host=%s port=%d user=%s dbname=%4$s sslmode=verify-full sslrootcert=%s' -c '%s'")
                        .formatted(
                                hosts.secret("clusters/" + database + "/password"),
                                ADDRESS,
                                port,
                                database,
                                hosts.secret("authority/ca.crt"),
                                sql));
    }

    /** Returns the serial numbers that the gateway, the control plane, an agent, both servers and etcd present on a host. */
    private List<String> servedCertificates() throws Exception {
        List<String> serials = new ArrayList<>();
        for (String port : List.of(
                "443", "9000", "9301", "25432", "2379", "15432 -starttls postgres", "9412 -starttls postgres")) {
            serials.add(hosts.shell()
                    .run("openssl s_client -connect 10.77.0.11:" + port + " | openssl x509 -noout -serial"));
        }
        return serials;
    }

    /** Returns the node's declaration. */
    private String startWebNode(int number) throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(AnsibleHosts.ROUTER), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        node.start();
        webNodes.add(node);
        return "{\"id\": \"web-%d\", \"region\": \"main\", \"zone\": \"host-%1$d\", \"address\": \"%s:%d\"}"
                .formatted(number, AnsibleHosts.ROUTER, node.getAddress().getPort());
    }

    private String password() throws Exception {
        return Files.readString(hosts.secret("clusters/db/password"));
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptions();
    }
}
