package dev.holdfast.agent.config;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.ActivityTracker;
import dev.holdfast.agent.supervision.AccessReconciler;
import dev.holdfast.agent.supervision.ControlLoop;
import dev.holdfast.agent.supervision.DriftMonitor;
import dev.holdfast.agent.supervision.Housekeeping;
import dev.holdfast.agent.supervision.LeaseEnforcer;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ShutdownHandler;
import dev.holdfast.agent.supervision.SlotMonitor;
import dev.holdfast.agent.supervision.StorageProbe;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.InitializingBean;

/** Runs the periodic work of a database node's agent. Each loop has its own thread, so that none can delay another. */
final class AgentLoops implements InitializingBean, AutoCloseable {

    private static final Duration QUIET_SLOT_INTERVAL = Duration.ofSeconds(3);

    /** Short enough that the time between two readings of the clocks is a small part of the tolerance. */
    private static final int HEARTBEATS_PER_TOLERANCE = 4;

    /** A third of the margin by which the server is stopped before its lease expires. */
    private static final Duration LEASE_INTERVAL = Duration.ofMillis(100);

    /** The command that grants a lease triggers the loop. */
    private static final Duration NO_LEASE_INTERVAL = Duration.ofSeconds(1);

    /** Short enough that a server that logs errors at full speed stays within the size limit of the log file. */
    private static final Duration SERVER_LOG_INTERVAL = Duration.ofSeconds(1);

    /** Sufficient for data that is retained for a day. */
    private static final Duration REPLACED_DATA_INTERVAL = Duration.ofSeconds(10);

    private static final Duration STORAGE_CHECK_INTERVAL = Duration.ofMillis(900);

    /** Standbys of a new cluster wait this long for their role. */
    private static final Duration ACCESS_INTERVAL = Duration.ofSeconds(1);

    private final ProblemRegistry problems;
    private final List<ControlLoop> loops = new ArrayList<>();
    private final ControlLoop supervisorLoop;
    private final ShutdownHandler shutdown;

    AgentLoops(
            PostgresEngine engine,
            CommandExecutor executor,
            PostgresSupervisor supervisor,
            LeaseEnforcer lease,
            PauseDetector pauses,
            SlotMonitor slots,
            DriftMonitor drift,
            StorageProbe storage,
            AgentConfiguration.ChangeNotifier changes,
            AgentSettings settings,
            InstantSource clock) {
        this.problems = engine.problems();
        this.shutdown = new ShutdownHandler(engine, settings.stopWithAgent());
        engine.localServer()
                .settings()
                .credentials()
                .certificates()
                .map(certificates -> new AccessReconciler(engine, executor, certificates, clock))
                .ifPresent(access -> add("access", () -> ACCESS_INTERVAL, access::reconcile));
        add("record", settings::retryInterval, executor::retryFailedSave);
        add("heartbeat", () -> settings.freezeTolerance().dividedBy(HEARTBEATS_PER_TOLERANCE), pauses::check);
        add(
                "lease",
                () -> executor.record().leasedIn().isPresent() ? LEASE_INTERVAL : NO_LEASE_INTERVAL,
                lease::enforce);
        changes.listeners.add(loops.getLast()::trigger);

        // Deleting a large database or archiving one file can take minutes.
        var housekeeping = new Housekeeping(engine, settings.replacedDataRetention(), settings.replacedDataCopies());
        add("server-log", () -> SERVER_LOG_INTERVAL, housekeeping::rotateServerLog);
        add("replaced-data", () -> REPLACED_DATA_INTERVAL, housekeeping::deleteReplaced);
        add("leftover-wal", settings::retryInterval, housekeeping::archiveLeftoverWal);

        ActivityTracker activity = engine.localServer().activity();
        add(
                "slots",
                () -> activity.quietPeriod().isPresent() ? QUIET_SLOT_INTERVAL : ActivityTracker.SAMPLE_INTERVAL,
                slots::check);
        add("drift", () -> ActivityTracker.SAMPLE_INTERVAL, drift::check);
        add("storage", () -> STORAGE_CHECK_INTERVAL, storage::check);
        this.supervisorLoop = new ControlLoop("supervisor", settings::interval, supervisor::reconcile, problems);
        changes.listeners.add(supervisorLoop::trigger);
    }

    private void add(String name, Supplier<Duration> interval, Runnable task) {
        loops.add(new ControlLoop(name, interval, task, problems));
    }

    @Override
    public void afterPropertiesSet() {
        loops.forEach(ControlLoop::start);
        supervisorLoop.start();
    }

    /** The supervisor ends first, or it would restart the server. The lease is enforced until the server has stopped. */
    @Override
    public void close() {
        supervisorLoop.close();
        shutdown.close();
        loops.reversed().forEach(ControlLoop::close);
    }
}
