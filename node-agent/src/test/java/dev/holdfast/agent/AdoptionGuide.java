package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.testing.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the command blocks of the adoption guide on one node, with that node's paths and without systemd. */
record AdoptionGuide(AgentUnderTest node, Path binDir) {

    static final String PASSWORD = "secret";

    /** Runs the only block of the section that contains the text. */
    void run(String section, String text) throws IOException, InterruptedException {
        run(section, text, "");
    }

    /** Like {@link #run(String, String)}, with input for its prompts. */
    void run(String section, String text, String input) throws IOException, InterruptedException {
        List<String> blocks = GuidePage.read("guides/adopt-postgresql").commands(section).stream()
                .filter(block -> block.contains(text))
                .toList();
        assertThat(blocks).hasSize(1);
        Path password = Files.writeString(node.directory.resolve("postgres-password"), PASSWORD);
        String script = blocks.getFirst()
                .replace("/etc/postgresql/15/main", node.data().toString())
                .replace("/var/lib/postgresql/15/main", node.data().toString())
                .replace("/usr/lib/postgresql/15/bin", binDir.toString())
                .replace("/var/log/postgresql", node.directory.toString())
                .replace(
                        "/var/lib/holdfast-node-agent",
                        node.directory.resolve("agent").toString())
                .replace("/etc/patroni", node.directory.toString())
                .replace("/etc/holdfast/secrets/postgres-password", password.toString());
        assertThat(script).as("a block must not change this machine").doesNotContain("/etc/", "/var/lib/");
        shell(script, input);
    }

    /** Returns the result of a query as the user {@code postgres}. */
    String sql(String query) throws IOException, InterruptedException {
        return shell("psql -v ON_ERROR_STOP=1 -qAt", query);
    }

    /** Starts the server without the agent. */
    void startServer() throws IOException, InterruptedException {
        shell("runuser -l postgres -c 'pg_ctl start -D " + node.data() + " -l " + node.directory + "/log'", "");
    }

    /** Runs a script, asserts that it succeeds, and returns its output. */
    String shell(String script, String input) throws IOException, InterruptedException {
        String prelude = "systemctl() { :; }; runuser() { %s sh -c \"$4\"; }\n"
                .formatted(String.join(" ", TestPostgresBinaries.unprivilegedPrefix()));
        Path output = node.directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", prelude + script)
                .directory(node.directory.toFile())
                .redirectInput(Files.writeString(node.directory.resolve("input"), input)
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        binDir + ":" + System.getenv("PATH"),
                        "PGHOST",
                        "127.0.0.1",
                        "PGPORT",
                        Integer.toString(node.port),
                        "PGUSER",
                        "postgres",
                        "PGPASSWORD",
                        PASSWORD));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(script).isTrue();
            assertThat(process.exitValue())
                    .as("%s%n%s", script, Files.readString(output))
                    .isZero();
            return Files.readString(output).strip();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Stops the agent and its server, and removes the agent's settings. */
    void removeAgent() throws IOException, InterruptedException {
        node.execute(9, 9, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        node.stopAgent();
        run("Revert the adoption", "holdfast.conf.removed");
    }

    /** Runs the final SQL, and asserts that nothing of the agent remains in the database. */
    void removeDatabaseObjects() throws IOException, InterruptedException {
        run("Revert the adoption", "DROP ROLE");
        assertThat(sql("""
                        SELECT rolname FROM pg_roles WHERE rolname ~ 'holdfast'
                        UNION SELECT nspname FROM pg_namespace WHERE nspname ~ 'holdfast_'
                        UNION SELECT slot_name FROM pg_replication_slots WHERE slot_name ~ 'holdfast'""")).isEmpty();
    }
}
