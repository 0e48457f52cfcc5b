package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding, removing and repointing standbys during writes, with the commands that the control plane sends. */
@Tag("system")
class StandbysOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void addsRemovesAndReaddsStandbyDuringWrites() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start();
                AgentUnderTest c = new AgentUnderTest("db-3", directory, binDir)
                        .with("holdfast.agent.postgres.stream-timeout", "10s")
                        .start()) {
            String slot = SlotName.of(c.node);
            SyncQuorum quorumOfB = new SyncQuorum(1, Set.of(b.node));
            SyncQuorum quorumOfBoth = new SyncQuorum(1, Set.of(b.node, c.node));
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(quorumOfB));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");

            c.execute(1, 3, a.followAction());
            a.execute(1, 4, new CommandAction.Synchronize(quorumOfBoth));
            assertThat(a.report().slots()).contains(slot, SlotName.of(b.node));
            a.sql("INSERT INTO orders VALUES (1)");

            a.execute(1, 5, new CommandAction.Synchronize(quorumOfB));
            assertThat(c.report().upstream()).contains(a.node); // It has received no new command.
            a.execute(1, 6, new CommandAction.DropSlots(Set.of(slot)));
            assertThat(a.report().slots()).containsExactly(SlotName.of(b.node));
            assertThat(a.execute(1, 7, new CommandAction.DropSlots(Set.of(slot)))
                            .detail())
                    .isEqualTo("already satisfied");
            a.sql("INSERT INTO orders VALUES (2)");
            Awaitility.await().atMost(TIMEOUT).until(() -> c.report().upstream().isEmpty());
            assertThat(a.report().slots()).doesNotContain(slot);

            c.execute(1, 8, a.followAction());
            a.execute(1, 9, new CommandAction.Synchronize(quorumOfBoth));
            assertThat(a.report().slots()).contains(slot);
            a.sql("INSERT INTO orders VALUES (3)");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> c.sql("SELECT count(*) FROM orders").equals("3"));
        }
    }

    /** Linux drops connection attempts while a server's backlog is full, as a lost machine does. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void standbyEndsItsStreamFromSilentMachineButNotFromFrozenServer() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        List<Socket> backlog = new ArrayList<>();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.signal("STOP");
            try {
                assertThat(b.api().checkUpstream(300).upstream()).contains(a.node);

                assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(() -> {
                    while (true) {
                        backlog.add(new Socket());
                        backlog.getLast()
                                .connect(
                                        new InetSocketAddress(
                                                a.address().host(), a.address().port()),
                                        500);
                    }
                });

                // The WAL sender is not frozen, and a message from it rightly cancels a check.
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> b.api().checkUpstream(300).upstream().isEmpty());
            } finally {
                for (Socket socket : backlog) {
                    socket.close();
                }
                a.signal("CONT");
            }
            Awaitility.await().atMost(TIMEOUT).until(() -> b.report().upstream().isPresent());
        }
    }

    @Test
    void standbyStreamsFromCandidateAndFollowsItsPromotion() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start();
                AgentUnderTest c = new AgentUnderTest("db-3", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            c.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(2, Set.of(b.node, c.node))));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            a.execute(2, 3, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            b.execute(2, 3, new CommandAction.Detach());

            assertThat(c.execute(2, 4, b.followAction()).detail()).endsWith("a standby that has all WAL of this node");
            assertThat(c.report().upstream()).contains(b.node);
            b.execute(2, 4, new CommandAction.Promote(new SyncQuorum(1, Set.of(c.node))));
            b.sql("INSERT INTO orders VALUES (1)"); // c must acknowledge this commit.

            assertThat(c.execute(2, 5, b.followAction()).detail()).isEqualTo("already satisfied");
            assertThat(c.report().position().orElseThrow().timeline()).isEqualTo(2);
            assertThat(c.sql("SELECT count(*) FROM orders")).isEqualTo("1");
        }
    }

    /** The standby with the last write may be ineligible for promotion, or may not be the requested candidate. */
    @Test
    void detachedStandbyFetchesMissingWalFromAnotherAndDetachesAgain() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start();
                AgentUnderTest c = new AgentUnderTest("db-3", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            c.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(b.node, c.node))));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            c.execute(2, 3, new CommandAction.Detach());
            a.sql("INSERT INTO orders VALUES (1)"); // Only b acknowledges this commit.
            b.execute(2, 3, new CommandAction.Detach());
            WalPosition end = b.report().position().orElseThrow();
            assertThat(c.report().position().orElseThrow().flushed()).isLessThan(end.flushed());

            c.execute(2, 4, b.followAction());
            Awaitility.await().atMost(TIMEOUT).until(() -> c.report().position().equals(Optional.of(end)));
            assertThat(b.report().promotable()).isEqualTo(Promotable.DETACHED);
            c.execute(2, 5, new CommandAction.Detach());
            c.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));

            assertThat(c.sql("SELECT count(*) FROM orders")).isEqualTo("1");
            assertThat(b.execute(2, 7, c.followAction()).detail()).startsWith("streaming from");
        }
    }
}
