package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests in which nodes leave a cluster and return to it. */
public abstract class RejoinTestBase {

    protected static final String ROWS = "SELECT count(*) FROM orders";

    protected static final CommandAction STOP = new CommandAction.Fence(CommandAction.FenceMode.FAST);

    protected final List<AutoCloseable> resources = new ArrayList<>();

    @TempDir
    protected Path directory;

    protected Path binDir;
    protected Path archive;
    protected long epoch = 1;
    private long step;

    @BeforeEach
    protected void createArchive() throws IOException {
        binDir = OptionalTools.postgresBinDir(18);
        archive = Files.createDirectory(directory.resolve("archive"));
    }

    @AfterEach
    protected void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    /** Without {@code wal_keep_size}, a few segments stand for a long absence. */
    protected AgentUnderTest agent(String node) throws IOException {
        return new AgentUnderTest(node, directory, binDir)
                .with("holdfast.agent.retry-interval", "200ms")
                .with("holdfast.agent.postgres.stream-timeout", "15s")
                .with("holdfast.agent.postgres.stop-timeout", "30s")
                .with("holdfast.agent.postgres.parameters.wal_keep_size", "0")
                .with("holdfast.agent.postgres.parameters.wal_recycle", "off")
                .with("holdfast.agent.postgres.parameters.max_prepared_transactions", "10");
    }

    protected AgentUnderTest create(AgentUnderTest agent) throws SQLException {
        resources.add(agent);
        run(agent.start(), new CommandAction.Create());
        agent.sql("CREATE TABLE orders (name text)");
        return agent;
    }

    protected CommandResponse run(AgentUnderTest agent, CommandAction action) {
        CommandResponse response = attempt(agent, action);
        assertThat(response.outcome()).as(response.detail()).isEqualTo(CommandOutcome.DONE);
        return response;
    }

    protected CommandResponse attempt(AgentUnderTest agent, CommandAction action) {
        var command = agent.command(epoch, ++step, action);
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> agent.api().execute(command),
                        response -> response.outcome() != CommandOutcome.IN_PROGRESS);
    }

    protected void switchOver(AgentUnderTest from, AgentUnderTest to) {
        epoch++;
        run(from, STOP);
        run(to, new CommandAction.Detach());
        run(to, new CommandAction.Promote(SyncQuorum.NONE));
    }

    /** Completes segments that have one row each, and returns their names. */
    protected static List<String> writeSegments(AgentUnderTest primary, int count) throws SQLException {
        List<String> names = new ArrayList<>();
        while (names.size() < count) {
            primary.sql("INSERT INTO orders VALUES ('row')");
            names.add(primary.sql("SELECT pg_walfile_name(pg_switch_wal() - 1)"));
        }
        primary.sql("CREATE TABLE filler (); DROP TABLE filler");
        return names;
    }

    /** Makes the primary remove the segment, as it does when slots exceed {@code max_slot_wal_keep_size}. */
    protected static void removeWal(AgentUnderTest primary, String segment) {
        await().until(() -> {
            primary.sql("SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots WHERE NOT active");
            primary.sql("CHECKPOINT");
            return !hasSegment(primary, segment);
        });
    }

    protected static boolean hasSegment(AgentUnderTest node, String segment) {
        return Files.exists(node.data().resolve("pg_wal").resolve(segment));
    }

    protected static void awaitReplay(AgentUnderTest standby, AgentUnderTest primary) throws SQLException {
        String replayed = "SELECT pg_last_wal_replay_lsn() >= '" + primary.sql("SELECT pg_current_wal_lsn()") + "'";
        await().until(() -> standby.sql(replayed).equals("t"));
    }

    protected static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(250));
    }
}
