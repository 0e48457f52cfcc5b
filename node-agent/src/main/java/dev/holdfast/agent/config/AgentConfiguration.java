package dev.holdfast.agent.config;

import dev.holdfast.agent.clock.StoreClock;
import dev.holdfast.agent.command.AgentRecordFile;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.FailureTrackingCommandHandler;
import dev.holdfast.agent.command.PostgresCommandHandler;
import dev.holdfast.agent.disk.StateDirectory;
import dev.holdfast.agent.isolation.ControlPlaneContact;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.access.CertificateFiles;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.ActivityTracker;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.supervision.AccessReconciler;
import dev.holdfast.agent.supervision.ControlLoop;
import dev.holdfast.agent.supervision.DriftMonitor;
import dev.holdfast.agent.supervision.Housekeeping;
import dev.holdfast.agent.supervision.LeaseEnforcer;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ShutdownHandler;
import dev.holdfast.agent.supervision.ShutdownSwitchover;
import dev.holdfast.agent.supervision.SlotMonitor;
import dev.holdfast.agent.supervision.StorageProbe;
import dev.holdfast.agent.supervision.ZoneReporter;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.web.ProblemWriter;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.FilterType;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;

/** Configures the agent of a PostgreSQL node. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = AgentConfiguration.HOST, havingValue = "false", matchIfMissing = true)
@EnableConfigurationProperties({AgentSettings.class, ShutdownSwitchoverSettings.class, ZoneSettings.class})
@ComponentScan(
        basePackages = "dev.holdfast.agent",
        excludeFilters = {
            @Filter(type = FilterType.REGEX, pattern = "dev\\.holdfast\\.agent\\.(config|instance)\\..*"),
            @Filter(SpringBootApplication.class)
        })
class AgentConfiguration {

    /** The property that selects host mode. */
    static final String HOST = "holdfast.agent.host";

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

    private static final Duration CONTROL_API_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Forwards notifications that the server has exited or was changed. Needed because the listeners are created after
     * the components that notify them.
     */
    static final class ChangeNotifier implements Runnable {

        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

        @Override
        public void run() {
            listeners.forEach(Runnable::run);
        }
    }

    AgentConfiguration(Environment environment) {
        if (environment.containsProperty(HOST)) {
            throw new IllegalStateException(
                    HOST + " is set, but spring.aot.enabled always starts the agent of a PostgreSQL node;"
                            + " start a host agent without spring.aot.enabled");
        }
    }

    @Bean
    FilterRegistrationBean<IdentityFilter> identityFilter(AgentSettings settings, ProblemWriter problems) {
        String identity = AgentAddress.OfNode.identityOf(settings.cluster(), settings.node());
        return IdentityFilter.register(AgentAddress.NODE_HEADER, identity, problems);
    }

    @Bean
    ChangeNotifier changeNotifier() {
        return new ChangeNotifier();
    }

    @Bean
    LongSupplier nanoClock() {
        return System::nanoTime;
    }

    @Bean
    InstantSource clock() {
        return Clock.systemUTC();
    }

    @Bean
    AgentRecordFile recordFile(AgentSettings settings) throws IOException {
        StateDirectory.initialize(settings.stateDirectory().toAbsolutePath());
        return new AgentRecordFile(settings.stateDirectory().toAbsolutePath(), settings.cluster(), settings.node());
    }

    @Bean
    Poller.Sleeper sleeper() {
        return Thread::sleep;
    }

    /** Depends on the record file, so that nothing touches the server before the state directory is checked. */
    @Bean
    @DependsOn("recordFile")
    PostgresEngine postgresEngine(
            AgentSettings settings,
            LongSupplier nanoClock,
            Poller.Sleeper sleeper,
            InstantSource clock,
            ChangeNotifier changeNotifier)
            throws PostgresException {
        EngineSettings engineSettings = settings.engineSettings();
        PostgresEngine engine =
                PostgresEngine.of(engineSettings, new Poller(nanoClock, sleeper), clock, changeNotifier);
        Optional<CertificateSettings> certificates =
                engineSettings.credentials().certificates();
        if (certificates.isPresent()) {
            // Before any command can start the server. With earlier copies, invalid files are only a problem.
            CertificateFiles files = new CertificateFiles(certificates.get(), engine.binaries(), clock);
            if (files.hasCopies()) {
                engine.problems().run(AccessReconciler.INSTALL, files::update);
            } else {
                files.update();
            }
        }
        return engine;
    }

    @Bean(initMethod = "start")
    ControlLoop accessLoop(
            PostgresEngine engine, CommandExecutor executor, InstantSource clock, ProblemRegistry problems) {
        return engine.localServer()
                .settings()
                .credentials()
                .certificates()
                .map(settings -> new AccessReconciler(engine, executor, settings, clock))
                .map(reconciler -> new ControlLoop("access", ACCESS_INTERVAL, reconciler::reconcile, problems))
                .orElseGet(() -> new ControlLoop("access", Duration.ofDays(1), () -> {}, problems));
    }

    @Bean
    PrimaryLease primaryLease(AgentSettings settings, @SuppressWarnings("UnusedVariable") AgentRecordFile recordFile)
            throws IOException, PostgresException {
        return new PrimaryLease(
                new BootClock(),
                settings.stateDirectory().toAbsolutePath(),
                settings.engineSettings().data(),
                UUID.randomUUID().toString());
    }

    @Bean
    FailureTrackingCommandHandler commandFailures(
            PostgresEngine engine, PrimaryLease lease, LongSupplier nanoClock, StoreClock storeClock) {
        return new FailureTrackingCommandHandler(new PostgresCommandHandler(engine, lease, storeClock::now), nanoClock);
    }

    @Bean(initMethod = "resumeAfterRestart")
    CommandExecutor commandExecutor(
            AgentRecordFile recordFile,
            FailureTrackingCommandHandler commands,
            PostgresEngine engine,
            AgentSettings settings,
            ChangeNotifier changeNotifier)
            throws IOException {
        return new CommandExecutor(
                recordFile,
                commands,
                settings.commandWait(),
                Thread.ofVirtual().name("command-", 0).factory(),
                changeNotifier,
                engine.problems());
    }

    @Bean
    ProblemRegistry problemRegistry(PostgresEngine engine) {
        return engine.problems();
    }

    @Bean(initMethod = "start")
    ControlLoop recordLoop(CommandExecutor executor, AgentSettings settings, ProblemRegistry problems) {
        return new ControlLoop("record", settings.retryInterval(), executor::retryFailedSave, problems);
    }

    @Bean
    PauseDetector pauseDetector(LongSupplier nanoClock, InstantSource clock, AgentSettings settings) {
        return new PauseDetector(nanoClock, clock, settings.freezeTolerance());
    }

    @Bean(initMethod = "start")
    ControlLoop heartbeat(PauseDetector pauseDetector, AgentSettings settings, ProblemRegistry problems) {
        return new ControlLoop(
                "heartbeat",
                settings.freezeTolerance().dividedBy(HEARTBEATS_PER_TOLERANCE),
                pauseDetector::check,
                problems);
    }

    /** Runs on a dedicated thread, so that nothing delays stopping the server when its lease expires. */
    @Bean(initMethod = "start")
    ControlLoop leaseLoop(
            PostgresEngine engine,
            CommandExecutor executor,
            PrimaryLease lease,
            ChangeNotifier changeNotifier,
            ProblemRegistry problems) {
        ControlLoop loop = new ControlLoop(
                "lease",
                () -> executor.record().leasedIn().isPresent() ? LEASE_INTERVAL : NO_LEASE_INTERVAL,
                new LeaseEnforcer(engine, executor, lease)::enforce,
                problems);
        changeNotifier.listeners.add(loop::trigger);
        return loop;
    }

    @Bean
    Housekeeping housekeeping(PostgresEngine engine, AgentSettings settings) {
        return new Housekeeping(engine, settings.replacedDataRetention(), settings.replacedDataCopies());
    }

    @Bean(initMethod = "start")
    ControlLoop serverLogLoop(Housekeeping housekeeping, ProblemRegistry problems) {
        return new ControlLoop("server-log", SERVER_LOG_INTERVAL, housekeeping::rotateServerLog, problems);
    }

    /** Runs on a dedicated thread, because deleting a large database takes minutes. */
    @Bean(initMethod = "start")
    ControlLoop replacedDataLoop(Housekeeping housekeeping, ProblemRegistry problems) {
        return new ControlLoop("replaced-data", REPLACED_DATA_INTERVAL, housekeeping::deleteReplaced, problems);
    }

    /** Runs on a dedicated thread, because archiving one file can take minutes. */
    @Bean(initMethod = "start")
    ControlLoop leftoverWalLoop(Housekeeping housekeeping, AgentSettings settings, ProblemRegistry problems) {
        return new ControlLoop("leftover-wal", settings.retryInterval(), housekeeping::archiveLeftoverWal, problems);
    }

    @Bean
    ControlPlaneContact controlPlaneContact(LongSupplier nanoClock) {
        return new ControlPlaneContact(nanoClock);
    }

    @Bean
    PostgresSupervisor postgresSupervisor(
            PostgresEngine engine,
            CommandExecutor executor,
            PauseDetector pauseDetector,
            ControlPlaneContact contact,
            AgentSettings settings,
            LongSupplier nanoClock,
            PrimaryLease lease) {
        return new PostgresSupervisor(
                engine, executor, pauseDetector, contact, settings.timings(), nanoClock, lease::uptime);
    }

    /** Runs on a dedicated thread, because it may wait for the upstream. */
    @Bean(initMethod = "start")
    ControlLoop slotLoop(
            PostgresEngine engine, CommandExecutor executor, PostgresSupervisor supervisor, ProblemRegistry problems) {
        ActivityTracker activity = engine.localServer().activity();
        return new ControlLoop(
                "slots",
                () -> activity.quietPeriod().isPresent() ? QUIET_SLOT_INTERVAL : ActivityTracker.SAMPLE_INTERVAL,
                new SlotMonitor(engine, executor, supervisor)::check,
                problems);
    }

    @Bean(initMethod = "start")
    ControlLoop driftLoop(
            PostgresEngine engine, CommandExecutor executor, PostgresSupervisor supervisor, ProblemRegistry problems) {
        return new ControlLoop(
                "drift",
                ActivityTracker.SAMPLE_INTERVAL,
                new DriftMonitor(engine, executor, supervisor)::check,
                problems);
    }

    @Bean
    StorageProbe storageProbe(
            PostgresEngine engine, PostgresSupervisor supervisor, AgentSettings settings, LongSupplier nanoClock) {
        // A write that blocks must not occupy the carrier of a virtual thread. The thread ends when it is unused.
        Executor writer = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("storage-write").daemon().factory());
        return new StorageProbe(
                () -> {
                    engine.maintenance().measureDiskUsage();
                    engine.maintenance().probeStorage();
                },
                () -> supervisor.status().observation().flatMap(ServerObservation::flushed),
                settings.writeTimeout(),
                writer,
                nanoClock);
    }

    @Bean(initMethod = "start")
    ControlLoop storageLoop(StorageProbe probe, ProblemRegistry problems) {
        return new ControlLoop("storage", STORAGE_CHECK_INTERVAL, probe::check, problems);
    }

    /** The loop is started only if it is configured. Ahead-of-time processing rules out a conditional bean. */
    @Bean
    ControlLoop zoneLoop(
            AgentSettings agent,
            ZoneSettings settings,
            Credentials credentials,
            ObjectProvider<RestClient.Builder> builder,
            ProblemRegistry problems) {
        if (settings.url().isEmpty()) {
            return new ControlLoop("zone", Duration.ZERO, () -> {});
        }
        var topology = new HttpClients(builder.getObject(), CONTROL_API_TIMEOUT, credentials)
                .newClient(ZoneReporter.TopologyApi.class, settings.url().get(), CONTROL_API_TIMEOUT);
        var reporter = new ZoneReporter(topology, agent.cluster(), agent.node(), settings.id(), problems);
        ControlLoop loop = new ControlLoop("zone", reporter::interval, reporter::report, problems);
        loop.start();
        return loop;
    }

    @Bean
    ShutdownHandler shutdownHandler(PostgresEngine engine, AgentSettings settings) {
        return new ShutdownHandler(engine, settings.stopWithAgent());
    }

    /** The event is published before the web server stops, so the agent still receives the switchover's commands. */
    @Bean
    ApplicationListener<ContextClosedEvent> shutdownSwitchover(
            AgentSettings agent,
            ShutdownSwitchoverSettings settings,
            Credentials credentials,
            PostgresSupervisor supervisor,
            ObjectProvider<RestClient.Builder> builder,
            LongSupplier nanoClock,
            Poller.Sleeper sleeper) {
        if (!agent.stopWithAgent() || settings.url().isEmpty()) {
            return _ -> {};
        }
        settings.requireUsable(credentials);
        var control = new HttpClients(builder.getObject(), CONTROL_API_TIMEOUT, credentials)
                .newClient(ShutdownSwitchover.ControlApi.class, settings.url().get(), CONTROL_API_TIMEOUT);
        BooleanSupplier isPrimaryWithStandbys = () -> supervisor
                .status()
                .observation()
                .filter(server -> !server.inRecovery() && !server.standbys().isEmpty())
                .isPresent();
        var switchover = new ShutdownSwitchover(
                control, agent.cluster(), agent.node(), isPrimaryWithStandbys, nanoClock, sleeper);
        return _ -> {
            try {
                switchover.run(settings.timeout());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** Depends on the shutdown handler, which must close after this loop, or the loop would restart the server. */
    @Bean(initMethod = "start")
    ControlLoop supervisorLoop(
            PostgresSupervisor supervisor,
            AgentSettings settings,
            ChangeNotifier changeNotifier,
            @SuppressWarnings("UnusedVariable") ShutdownHandler shutdownHandler,
            ProblemRegistry problems) {
        ControlLoop loop = new ControlLoop("supervisor", settings.interval(), supervisor::reconcile, problems);
        changeNotifier.listeners.add(loop::trigger);
        return loop;
    }
}
