package dev.holdfast.agent.supervision;

import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.RoleAssignment;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaseEnforcerTest {

    private static final AgentRecord LEASED = AgentRecord.empty(new ClusterId("orders"), new NodeId("db-1"))
            .withAssignment(Optional.of(new RoleAssignment(
                    PostgresRole.PRIMARY,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(1L),
                    Optional.empty())))
            .withLeasedIn(Optional.of(1L));

    private final PostgresEngine engine = mock(PostgresEngine.class, RETURNS_DEEP_STUBS);

    private final CommandExecutor executor = mock(CommandExecutor.class);

    private final PrimaryLease lease = mock(PrimaryLease.class);

    private final LeaseEnforcer enforcer = new LeaseEnforcer(engine, executor, lease);

    @BeforeEach
    void runAsLeasedPrimary() throws Exception {
        when(engine.localServer().isRunning()).thenReturn(true);
        when(executor.record()).thenReturn(LEASED);
    }

    @Test
    void killsAndFencesPrimaryWithoutValidLease() throws Exception {
        when(lease.isValid()).thenReturn(false);

        enforcer.enforce();

        verify(engine.localServer()).kill();
        verify(executor).fenceSelf("the primary lease expired");
    }

    @Test
    void keepsPrimaryWhoseLeaseIsReleasedDuringTheCheck() throws Exception {
        when(lease.isValid()).then(_ -> {
            when(executor.record()).thenReturn(LEASED.withLeasedIn(Optional.empty()));
            return false;
        });

        enforcer.enforce();

        verify(engine.localServer(), never()).kill();
        verify(executor, never()).fenceSelf(anyString());
    }
}
