package dev.holdfast.failover.pooler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.PgBouncer;
import dev.holdfast.testing.TestCertificate;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the admin console client against a real PgBouncer. */
class AdminSessionIT {

    private static final String NO_SERVER = "host=127.0.0.1 port=1";

    private final int port = FreePort.find();

    private PoolerTarget target(String host, String database, Optional<NodeTls> tls) {
        Pooler pooler = new Pooler(
                new Endpoint(host, port),
                PgBouncer.ADMIN,
                Optional.of(Secret.of(PgBouncer.ADMIN_PASSWORD)),
                List.of(database),
                tls);
        return new PoolerTarget(pooler, new Endpoint("127.0.0.1", port), database);
    }

    @Test
    void resumesAnUnusedWildcardDatabaseIdempotently() throws Exception {
        PoolerTarget target = target("localhost", "my-db", Optional.empty());
        try (PgBouncer bouncer = new PgBouncer("127.0.0.1", port, NO_SERVER, Optional.empty());
                AdminSession session = new AdminSession(target, "pausing", SecretFiles.NONE)) {
            assertThat(AdminSession.resume(target, "pausing", SecretFiles.NONE)).isTrue();
            session.connect();
            session.pause();

            assertThat(AdminSession.resume(target, "pausing", SecretFiles.NONE)).isFalse();

            assertThat(bouncer.execute("pgbouncer", "RESUME \"my-db\"")).contains("is not paused");
            assertThat(AdminSession.resume(target, "other", SecretFiles.NONE)).isTrue();
        }
    }

    @Test
    void readsThePasswordFromItsFileForEachSession(@TempDir Path directory) throws Exception {
        Endpoint address = new Endpoint("127.0.0.1", port);
        Pooler pooler = new Pooler(
                address,
                PgBouncer.ADMIN,
                Optional.of(Secret.of("secret-file:pooler")),
                List.of("app"),
                Optional.empty());
        List<PoolerTarget> targets = List.of(new PoolerTarget(pooler, address, "app"));
        SecretFiles files = new SecretFiles(Optional.of(directory));
        Supplier<Collection<String>> resume = () -> ParallelCalls.run(
                        targets, Duration.ofSeconds(30), target -> AdminSession.resume(target, "none", files))
                .failures()
                .values();
        try (PgBouncer _ = new PgBouncer("127.0.0.1", port, NO_SERVER, Optional.empty())) {
            assertThat(resume.get()).singleElement().asString().startsWith("cannot use secret-file:pooler");

            Files.writeString(directory.resolve("pooler"), "outdated\n");
            assertThat(resume.get())
                    .singleElement()
                    .asString()
                    .contains("authentication failed")
                    .doesNotContain("outdated");

            Files.writeString(directory.resolve("pooler"), PgBouncer.ADMIN_PASSWORD + "\n");
            assertThat(resume.get()).isEmpty();
        }
    }

    /** PgBouncer 1.18 does not list an unused wildcard database, so the listing cannot show that it is paused. */
    @Test
    void rejectedResumeOfAnUnlistedDatabaseIsAFailure() throws Exception {
        PoolerTarget target = target("localhost", "my-db", Optional.empty());
        Pooler viewer = new Pooler(
                target.pooler().address(),
                PgBouncer.VIEWER,
                target.pooler().password(),
                List.of("my-db"),
                Optional.empty());
        try (PgBouncer _ = new PgBouncer("127.0.0.1", port, NO_SERVER, Optional.empty())) {
            assertThatThrownBy(() -> AdminSession.resume(
                            new PoolerTarget(viewer, target.instance(), "my-db"), "other", SecretFiles.NONE))
                    .hasMessageContaining("admin access needed");
        }
    }

    @Test
    void doesNotPauseDuringAServerLogin() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PgBouncer bouncer = new PgBouncer(
                        "127.0.0.1", port, "host=127.0.0.1 port=" + server.getLocalPort(), Optional.empty());
                AdminSession session =
                        new AdminSession(target("localhost", "app", Optional.empty()), "pausing", SecretFiles.NONE)) {
            session.connect();
            server.setSoTimeout(30_000);
            Process client = bouncer.client("psql", "-Xc", "SELECT 1", "app").start();
            try (Socket _ = server.accept()) {
                var calls = ParallelCalls.run(List.of(session), Duration.ofMillis(500), open -> {
                    open.pause();
                    return true;
                });

                assertThat(calls.failures()).containsValue("timed out after 500 ms");
                assertThat(bouncer.isPaused()).isFalse();
            } finally {
                client.destroy();
            }
        }
    }

    @Test
    void verifiesTheCertificateAgainstTheDeclaredName() throws Exception {
        TestCertificate certificate = TestCertificate.generate("pooler", "dns:pooler.test");
        Optional<NodeTls> trusted =
                Optional.of(new NodeTls(Optional.empty(), true, Optional.of(certificate.certificate())));
        try (PgBouncer _ = new PgBouncer("127.0.0.1", port, NO_SERVER, Optional.of(certificate))) {
            assertThat(AdminSession.resume(target("pooler.test", "app", trusted), "none", SecretFiles.NONE))
                    .isTrue();
            assertThat(AdminSession.resume(target("other.test", "app", Optional.empty()), "none", SecretFiles.NONE))
                    .isTrue();
            assertThatThrownBy(
                            () -> AdminSession.resume(target("other.test", "app", trusted), "none", SecretFiles.NONE))
                    .hasMessageContaining("other.test");
            assertThatThrownBy(() -> AdminSession.resume(
                            target("pooler.test", "app", Optional.of(NodeTls.DEFAULT)), "none", SecretFiles.NONE))
                    .hasMessageContaining("PKIX");
        }
    }

    @Test
    void doesNotFallBackToPlainTextIfTlsIsDeclared() throws Exception {
        try (PgBouncer _ = new PgBouncer("127.0.0.1", port, NO_SERVER, Optional.empty())) {
            assertThatThrownBy(() -> AdminSession.resume(
                            target("localhost", "app", Optional.of(NodeTls.DEFAULT)), "none", SecretFiles.NONE))
                    .hasMessageContaining("does not support SSL");
        }
    }
}
