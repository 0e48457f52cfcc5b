package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import java.io.IOException;
import org.springframework.stereotype.Component;

/** Stops a primary that requires a lease before the lease expires. Needs a dedicated thread. */
@Component
public final class LeaseEnforcer {

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final PrimaryLease lease;

    public LeaseEnforcer(PostgresEngine engine, CommandExecutor executor, PrimaryLease lease) {
        this.engine = engine;
        this.executor = executor;
        this.lease = lease;
    }

    /** Checks the lease once. Failures are retried by the next call. */
    public void enforce() {
        try {
            AgentRecord record = executor.record();
            // The record is read again, because a command may have released the lease in between.
            if (record.needsLease() && !lease.isValid() && record.equals(executor.record())) {
                killAndFence(record);
            } else if (record.leasedIn().isPresent()) {
                lease.ensureWatchdog();
            } else {
                executor.releaseUnneededLease();
            }
        } catch (PostgresException | IOException e) {
            engine.problems().recordFailure("enforce the primary lease", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void killAndFence(AgentRecord record) throws PostgresException, InterruptedException {
        if (engine.localServer().isRunning()) {
            engine.localServer().kill();
        }
        if (record.fenced().isEmpty()) {
            executor.fenceSelf(AgentRecord.Fenced.LEASE_EXPIRED);
        }
    }
}
