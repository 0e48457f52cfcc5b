package dev.holdfast.failover.storecluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.failover.storecluster.consensus.ConsensusException;
import dev.holdfast.failover.storecluster.consensus.ConsensusRegister;
import dev.holdfast.testing.EtcdServer;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.TestCertificate;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

/** Tests the register, as the service configures it, against a real etcd. */
class EtcdRegisterIT {

    private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();

    @Test
    void skipsFailedMembersAndWritesOnlyOverTheExpectedVersion(@TempDir Path directory) throws Exception {
        try (EtcdServer etcd = new EtcdServer(directory, "http");
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ConsensusRegister register = open(Map.of(
                        "etcd.endpoints",
                        "http://127.0.0.1:" + FreePort.find() + ",http://127.0.0.1:" + silent.getLocalPort() + ","
                                + etcd.url()))) {
            ConsensusRegister.Entry empty = awaitRead(register);
            assertThat(empty.value()).isEmpty();

            String first = register.compareAndSet(empty.version(), "one").orElseThrow();
            assertThat(register.compareAndSet(empty.version(), "stale")).isEmpty();
            String second = register.compareAndSet(first, "two").orElseThrow();
            assertThat(register.compareAndSet(first, "stale")).isEmpty();
            assertThat(register.compareAndSet(first, "two"))
                    .as("a repeated request")
                    .contains(second);

            assertThat(register.read()).isEqualTo(new ConsensusRegister.Entry(second, Optional.of("two")));
        }
    }

    @Test
    void namesTheFailureOfEachMember() throws Exception {
        int closed = FreePort.find();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ConsensusRegister register = open(Map.of(
                        "etcd.endpoints",
                        "http://127.0.0.1:" + closed + ",http://127.0.0.1:" + silent.getLocalPort()))) {
            assertThatThrownBy(register::read)
                    .hasMessageContainingAll(
                            closed + ": Connection refused", silent.getLocalPort() + ": no response within");
        }
    }

    @Test
    void verifiesTheServerAndPresentsAClientCertificate(@TempDir Path directory) throws Exception {
        TestCertificate server = TestCertificate.generate("server", "ip:127.0.0.1");
        TestCertificate client = TestCertificate.generate("client", "dns:client");
        server.install(directory, client);
        bundles.registerBundle("trusting", client.bundleTrusting(server));
        bundles.registerBundle("distrusting", client.bundleTrusting(client));
        try (EtcdServer etcd = new EtcdServer(
                        directory,
                        "https",
                        "--cert-file=tls.crt",
                        "--key-file=tls.key",
                        "--trusted-ca-file=ca.crt",
                        "--client-cert-auth");
                ConsensusRegister trusting =
                        open(Map.of("etcd.endpoints", etcd.url().toString(), "etcd.ssl-bundle", "trusting"));
                ConsensusRegister distrusting =
                        open(Map.of("etcd.endpoints", etcd.url().toString(), "etcd.ssl-bundle", "distrusting"));
                ConsensusRegister otherName = open(Map.of(
                        "etcd.endpoints",
                        "https://localhost:" + etcd.url().getPort(),
                        "etcd.ssl-bundle",
                        "trusting"))) {
            assertThat(awaitRead(trusting).value()).isEmpty();
            assertThatThrownBy(distrusting::read).isInstanceOf(ConsensusException.class);
            assertThatThrownBy(otherName::read).isInstanceOf(ConsensusException.class);
        }
    }

    @Test
    void authenticatesWithAPassword(@TempDir Path directory) throws Exception {
        ByteSequence root = ByteSequence.from("root", StandardCharsets.UTF_8);
        try (EtcdServer etcd = new EtcdServer(directory, "http");
                Client administrator = Client.builder().endpoints(etcd.url()).build();
                ConsensusRegister anonymous =
                        open(Map.of("etcd.endpoints", etcd.url().toString()));
                ConsensusRegister authenticated = open(Map.of(
                        "etcd.endpoints", etcd.url().toString(), "etcd.username", "root", "etcd.password", "root"))) {
            awaitRead(anonymous);
            Auth auth = administrator.getAuthClient();
            auth.userAdd(root, root).get();
            auth.userGrantRole(root, root).get();
            auth.authEnable().get();

            assertThatThrownBy(anonymous::read).isInstanceOf(ConsensusException.class);
            assertThat(awaitRead(authenticated).value()).isEmpty();
        }
    }

    private ConsensusRegister open(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("timeout", "3s");
        return new StoreClusterConfiguration().storeRegister(StoreClusterSettingsTest.bind(all), bundles);
    }

    private static ConsensusRegister.Entry awaitRead(ConsensusRegister register) {
        return await().atMost(Duration.ofSeconds(40))
                .ignoreException(ConsensusException.class)
                .until(register::read, _ -> true);
    }
}
