package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.MaintenanceTasks;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/**
 * Requests a switchover before a primary shuts down, and waits for it. failover-service still makes every decision, so
 * the agent must keep accepting commands until {@link #run} returns.
 */
public final class ShutdownSwitchover {

    private static final Logger log = LoggerFactory.getLogger(ShutdownSwitchover.class);

    /** Each rejected request is journaled, so a shorter interval would flood the journal. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The part of the control API that is used. Both calls throw {@link RestClientException} on failure. */
    @HttpExchange(url = "/api/v1/clusters/{cluster}", accept = "application/json")
    public interface ControlApi {

        /** Returns the cluster's current primary. */
        @GetExchange("/primary")
        PrimaryStatus primary(@PathVariable ClusterId cluster);

        /** Starts a switchover to the best standby. */
        @PostExchange(url = "/switchover", contentType = "application/json")
        void switchover(@PathVariable ClusterId cluster, @RequestBody Request request);
    }

    /** The fields of a cluster's primary that the agent needs. */
    public record PrimaryStatus(
            NodeId primary,
            boolean confirmed,
            FailoverPhase phase,
            long epoch,
            List<PrimaryView.RestartProgress> restarts) {

        boolean isRestartingStandby() {
            return restarts.stream()
                    .anyMatch(restart -> restart.state() == MaintenanceTasks.Restart.State.REQUESTED
                            && !restart.node().equals(primary));
        }
    }

    /** A switchover request. The epoch prevents a delayed request from demoting the next primary. */
    public record Request(long epoch, String reason) {}

    private final ControlApi control;
    private final ClusterId cluster;
    private final NodeId node;
    private final BooleanSupplier isPrimaryWithStandbys;
    private final LongSupplier nanoClock;
    private final Poller.Sleeper sleeper;

    /** @param isPrimaryWithStandbys whether the local server is a primary with at least one connected standby */
    public ShutdownSwitchover(
            ControlApi control,
            ClusterId cluster,
            NodeId node,
            BooleanSupplier isPrimaryWithStandbys,
            LongSupplier nanoClock,
            Poller.Sleeper sleeper) {
        this.control = control;
        this.cluster = cluster;
        this.node = node;
        this.isPrimaryWithStandbys = isPrimaryWithStandbys;
        this.nanoClock = nanoClock;
        this.sleeper = sleeper;
    }

    /**
     * Blocks until another node is the primary or the timeout expires. Returns early on a standby, and when no standby
     * is left because the whole cluster is shutting down. Rejections and connection failures are logged and retried.
     *
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public void run(Duration timeout) throws InterruptedException {
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        boolean inProgress = false;
        while (inProgress || isPrimaryWithStandbys.getAsBoolean()) {
            try {
                PrimaryStatus status = control.primary(cluster);
                if (status.confirmed() && !status.primary().equals(node)) {
                    log.info("Switched over to {} (epoch {}) before shutdown", status.primary(), status.epoch());
                    return;
                }
                inProgress = status.phase() == FailoverPhase.FENCING || status.phase() == FailoverPhase.PROMOTING;
                // The new primary would acknowledge no commit until the restarting standby is back.
                boolean premature =
                        status.isRestartingStandby() && deadline - nanoClock.getAsLong() > timeout.toNanos() / 2;
                if (!inProgress && !premature && status.primary().equals(node)) {
                    control.switchover(cluster, new Request(status.epoch(), node + " is shutting down"));
                    inProgress = true;
                }
            } catch (RestClientException e) {
                log.warn("Could not switch over before shutdown yet: {}", e.getMessage());
            }
            if (nanoClock.getAsLong() - deadline >= 0) {
                log.warn("No switchover completed within {} s; shutting down anyway", timeout.toSeconds());
                return;
            }
            sleeper.sleep(POLL_INTERVAL);
        }
    }
}
