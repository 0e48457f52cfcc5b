package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby comes to a cluster that is written to, goes, and comes again, by the orders that the control plane gives. */
@Tag("system")
class StandbysOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @Test
    void aStandbyIsAddedRemovedAndAddedAgainWhileWritesGoOn() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start();
                AgentUnderTest c = new AgentUnderTest("db-3", folder, programs)
                        .with("holdfast.agent.postgres.stream-timeout", "10s")
                        .start()) {
            String slot = SlotName.of(c.node);
            Synchronous byB = new Synchronous(1, Set.of(b.node));
            Synchronous byBoth = new Synchronous(1, Set.of(b.node, c.node));
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Synchronise(byB));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");

            c.obey(1, 3, a.followed());
            a.obey(1, 4, new OrderAction.Synchronise(byBoth));
            assertThat(a.report().slots()).contains(slot, SlotName.of(b.node));
            a.sql("INSERT INTO orders VALUES (1)");

            a.obey(1, 5, new OrderAction.Synchronise(byB));
            assertThat(c.report().upstream()).contains(a.node); // Nobody has told it.
            a.obey(1, 6, new OrderAction.DropSlots(Set.of(slot)));
            assertThat(a.report().slots()).containsExactly(SlotName.of(b.node));
            assertThat(a.obey(1, 7, new OrderAction.DropSlots(Set.of(slot))).detail())
                    .isEqualTo("holds already");
            a.sql("INSERT INTO orders VALUES (2)");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> c.report().upstream().isEmpty());
            assertThat(a.report().slots()).doesNotContain(slot);

            c.obey(1, 8, a.followed());
            a.obey(1, 9, new OrderAction.Synchronise(byBoth));
            assertThat(a.report().slots()).contains(slot);
            a.sql("INSERT INTO orders VALUES (3)");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> c.sql("SELECT count(*) FROM orders").equals("3"));
        }
    }

    @Test
    void aStandbyReceivesFromTheCandidateBeforeThatIsPromotedAndGoesOverWithIt() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start();
                AgentUnderTest c = new AgentUnderTest("db-3", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            c.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Synchronise(new Synchronous(2, Set.of(b.node, c.node))));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            a.obey(2, 3, new OrderAction.Fence(OrderAction.FenceMode.FAST));
            b.obey(2, 3, new OrderAction.Detach());

            assertThat(c.obey(2, 4, b.followed()).detail()).endsWith("a standby that has all that this one had");
            assertThat(c.report().upstream()).contains(b.node);
            b.obey(2, 4, new OrderAction.Promote(new Synchronous(1, Set.of(c.node))));
            b.sql("INSERT INTO orders VALUES (1)"); // Which c has to acknowledge.

            assertThat(c.obey(2, 5, b.followed()).detail()).isEqualTo("holds already");
            assertThat(c.report().position().orElseThrow().timeline()).isEqualTo(2);
            assertThat(c.sql("SELECT count(*) FROM orders")).isEqualTo("1");
        }
    }

    /** The one that received the last write may be one that must not be promoted, or isn't the one that is wanted. */
    @Test
    void aStandbyThatHasLetGoGetsWhatItLacksFromAnotherAndLetsGoAgain() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start();
                AgentUnderTest c = new AgentUnderTest("db-3", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            c.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Synchronise(new Synchronous(1, Set.of(b.node, c.node))));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            c.obey(2, 3, new OrderAction.Detach());
            a.sql("INSERT INTO orders VALUES (1)"); // Which b alone acknowledges.
            b.obey(2, 3, new OrderAction.Detach());
            Position end = b.report().position().orElseThrow();
            assertThat(c.report().position().orElseThrow().flushed()).isLessThan(end.flushed());

            c.obey(2, 4, b.followed());
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> c.report().position().equals(Optional.of(end)));
            assertThat(b.report().promotable()).isEqualTo(Promotable.DETACHED);
            c.obey(2, 5, new OrderAction.Detach());
            c.obey(2, 6, new OrderAction.Promote(Synchronous.NONE));

            assertThat(c.sql("SELECT count(*) FROM orders")).isEqualTo("1");
            assertThat(b.obey(2, 7, c.followed()).detail()).startsWith("streams from");
        }
    }
}
