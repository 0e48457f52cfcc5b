package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.order.KilledMidway;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderOutcome;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Synchronous;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts and clones by an operator's word, on real servers. */
@Tag("system")
class RestartOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @Test
    void aServerIsRestartedOnceForEachIdInTheRoleItHas() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs)
                        .with("holdfast.agent.postgres.stop-timeout", "2s")
                        .start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            Synchronous byB = new Synchronous(1, Set.of(b.node));
            a.obey(1, 2, new OrderAction.Synchronise(byB));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");

            long standby = b.postmaster();
            b.obey(1, 3, new OrderAction.Restart("one"));
            long restarted = b.postmaster();
            assertThat(restarted).isNotEqualTo(standby);
            assertThat(b.report().restartedFor()).contains("one");
            assertThat(b.obey(1, 4, new OrderAction.Restart("one")).detail()).isEqualTo("holds already");
            b.stopAgent();
            b.start();
            assertThat(b.obey(1, 5, new OrderAction.Restart("one")).detail()).isEqualTo("holds already");
            assertThat(b.postmaster()).isEqualTo(restarted);
            b.awaitProbe("/replica", 200);

            long primary = a.postmaster();
            AgentReport report =
                    a.obey(1, 6, new OrderAction.Restart("two")).report().orElseThrow();
            assertThat(a.postmaster()).isNotEqualTo(primary);
            assertThat(report.restartedFor()).contains("two");
            assertThat(report.sender().orElseThrow().inForce()).isEqualTo(byB);
            a.awaitProbe("/primary", 200);
            a.sql("INSERT INTO orders VALUES (1)");

            // A frozen server answers nothing, and can be restarted all the same.
            b.signal("STOP");
            b.obey(1, 7, new OrderAction.Restart("three"));
            b.awaitProbe("/replica", 200);
            assertThat(b.report().restartedFor()).contains("three");
        }
    }

    @Test
    void anAgentThatWasKilledMidwayMakesNoPrimaryByItselfAndRestartsItWhenTheOrderIsRepeated() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            long before = a.postmaster();
            a.stopAgent();
            KilledMidway.accept(a.folder.resolve("agent"), a.order(1, 2, new OrderAction.Restart("one")));
            a.start();
            assertThat(a.report().lastOrder().orElseThrow().outcome()).isEqualTo(OrderOutcome.FAILED);
            assertThat(a.postmaster()).isEqualTo(before);

            a.obey(1, 3, new OrderAction.Restart("one"));

            assertThat(a.postmaster()).isNotEqualTo(before);
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    void aNodeIsClonedAgainInTheSameEpochWhenItWasAskedForSince() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            OrderAction clone = new OrderAction.Reinitialise(a.node, a.address(), Optional.of(new OrderNumber(1, 5)));

            assertThat(b.obey(1, 6, clone).detail()).startsWith("cloned");
            assertThat(b.report().clonedBy()).contains(new OrderNumber(1, 6));
            assertThat(b.obey(1, 7, clone).detail()).isEqualTo("holds already");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> b.report().upstream().filter(a.node::equals).isPresent());
        }
    }
}
