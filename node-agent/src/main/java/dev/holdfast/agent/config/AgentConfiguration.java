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
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.access.CertificateFiles;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.supervision.AccessReconciler;
import dev.holdfast.agent.supervision.ControlLoop;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ShutdownSwitchover;
import dev.holdfast.agent.supervision.StorageProbe;
import dev.holdfast.agent.supervision.ZoneReporter;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.web.ProblemWriter;
import java.io.IOException;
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
import org.jspecify.annotations.Nullable;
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
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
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
@Import({AgentLoops.class, AgentConfiguration.ChangeNotifier.class})
class AgentConfiguration {

    /** The property that selects host mode. */
    static final String HOST = "holdfast.agent.host";

    private static final Duration CONTROL_API_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Forwards notifications that the server has exited or was changed. Needed because the listeners are created after
     * the components that notify them.
     */
    static final class ChangeNotifier implements Runnable {

        final List<Runnable> listeners = new CopyOnWriteArrayList<>();

        @Override
        public void run() {
            listeners.forEach(Runnable::run);
        }
    }

    @Bean
    FilterRegistrationBean<IdentityFilter> identityFilter(AgentSettings settings, ProblemWriter problems) {
        String identity = AgentAddress.OfNode.identityOf(settings.cluster(), settings.node());
        return IdentityFilter.register(AgentAddress.NODE_HEADER, identity, problems);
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

    @Bean(destroyMethod = "")
    LocalServer localServer(PostgresEngine engine) {
        return engine.localServer();
    }

    @Bean
    PostgresBinaries binaries(PostgresEngine engine) {
        return engine.binaries();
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

    @Bean
    PauseDetector pauseDetector(LongSupplier nanoClock, InstantSource clock, AgentSettings settings) {
        return new PauseDetector(nanoClock, clock, settings.freezeTolerance());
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
    @Nullable
    ControlLoop zoneLoop(
            AgentSettings agent,
            ZoneSettings settings,
            Credentials credentials,
            ObjectProvider<RestClient.Builder> builder,
            ProblemRegistry problems) {
        if (settings.url().isEmpty()) {
            return null;
        }
        var topology = new HttpClients(builder.getObject(), CONTROL_API_TIMEOUT, credentials)
                .newClient(ZoneReporter.TopologyApi.class, settings.url().get(), CONTROL_API_TIMEOUT);
        var reporter = new ZoneReporter(topology, agent.cluster(), agent.node(), settings.id(), problems);
        return new ControlLoop("zone", reporter::interval, reporter::report, problems);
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
}
