package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.platform.tls.PemSocketFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests of agents that manage a certificate. */
public abstract class CertificatesTestBase {

    protected static final String POSTGRES = "holdfast.agent.postgres.";

    /** Not a loopback address in {@code pg_hba.conf}, so it stands for a gateway. */
    protected static final Map<String, String> REMOTE = Map.of("localSocketAddress", "127.0.0.2");

    protected final List<AgentUnderTest> agents = new ArrayList<>();

    @TempDir
    protected Path directory;

    @BeforeEach
    void createAuthority() throws Exception {
        createAuthority("ca");
    }

    @AfterEach
    protected void stopAgents() throws IOException {
        for (AgentUnderTest agent : agents) {
            agent.close();
        }
    }

    protected AgentUnderTest agent(String name, Path binDir) throws IOException {
        AgentUnderTest agent = new AgentUnderTest(name, directory, binDir)
                .with(POSTGRES + "replication-networks", "all")
                .with(POSTGRES + "hba", "host all all all scram-sha-256");
        agents.add(agent);
        return agent;
    }

    protected AgentUnderTest secure(AgentUnderTest agent) throws Exception {
        issue(agent.directory, "orders", "ca");
        return agent.with(POSTGRES + "ssl-mode", "verify-full")
                .with(POSTGRES + "ssl-cert", agent.directory.resolve("tls.crt").toString())
                .with(POSTGRES + "ssl-key", agent.directory.resolve("tls.key").toString())
                .with(
                        POSTGRES + "ssl-root-cert",
                        agent.directory.resolve("ca.crt").toString())
                .with(POSTGRES + "common-names.nodes", "orders")
                .with(POSTGRES + "common-names.monitor", "observer")
                .with(POSTGRES + "superuser-access", "false");
    }

    protected static Map<String, String> login(String role, Path files) {
        Map<String, String> login = new HashMap<>(REMOTE);
        login.putAll(Map.of("user", role, "sslmode", "verify-full", "sslfactory", PemSocketFactory.class.getName()));
        Map.of("sslcert", "tls.crt", "sslkey", "tls.key", "sslrootcert", "ca.crt")
                .forEach((name, file) -> login.put(name, files.resolve(file).toString()));
        return login;
    }

    protected static String query(AgentUnderTest node, Map<String, String> login, String sql) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(login);
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + node.address() + "/postgres?socketTimeout=30", properties);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet result = statement.getResultSet();
            return result.next() ? String.valueOf(result.getString(1)) : "";
        }
    }

    protected static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(45)).ignoreExceptions();
    }

    protected void createAuthority(String name) throws Exception {
        shell(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt -subj /CN=$1",
                name);
    }

    /** Writes files as Helm and Kubernetes provide them: the key is in SEC 1 format, and everyone can read it. */
    protected Path issue(Path target, String commonName, String authority) throws Exception {
        shell("""
                mkdir -p "$1"; cp $3.crt "$1/ca.crt"
                openssl ecparam -name prime256v1 -genkey -noout -out "$1/tls.key"; chmod 644 "$1/tls.key"
                openssl req -x509 -key "$1/tls.key" -CA $3.crt -CAkey $3.key -subj /CN=$2 -out "$1/tls.crt" \\
                    -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1
                """, target.toString(), commonName, authority);
        return target;
    }

    private void shell(String script, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
