package dev.holdfast.agent.config;

import dev.holdfast.agent.isolation.ControlContact;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.order.CommandFailures;
import dev.holdfast.agent.order.OrderDesk;
import dev.holdfast.agent.order.PostgresWork;
import dev.holdfast.agent.order.RecordFile;
import dev.holdfast.agent.postgres.Observation;
import dev.holdfast.agent.postgres.Patience;
import dev.holdfast.agent.postgres.PostgresEngine;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.supervision.DriftMonitor;
import dev.holdfast.agent.supervision.EndOfAgent;
import dev.holdfast.agent.supervision.Guard;
import dev.holdfast.agent.supervision.GuardLoop;
import dev.holdfast.agent.supervision.Housekeeping;
import dev.holdfast.agent.supervision.LeaseWatch;
import dev.holdfast.agent.supervision.ShutdownSwitchover;
import dev.holdfast.agent.supervision.StorageProbe;
import dev.holdfast.agent.supervision.Wakefulness;
import dev.holdfast.client.HttpClients;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;

/** Wires the agent of a PostgreSQL node. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = AgentConfiguration.HOST, havingValue = "false", matchIfMissing = true)
@EnableConfigurationProperties({AgentSettings.class, ShutdownSwitchoverSettings.class})
@ComponentScan({"dev.holdfast.agent.control", "dev.holdfast.agent.probe"})
class AgentConfiguration {

    /** The setting that makes an agent that of a host. */
    static final String HOST = "holdfast.agent.host";

    /** Often enough to notice a freeze within a fraction of what is tolerated. */
    private static final Duration HEARTBEAT = Duration.ofMillis(100);

    /** Within it a server that prints errors as fast as it can writes no more than the file may hold. */
    private static final Duration SERVER_LOG_INTERVAL = Duration.ofSeconds(1);

    /** Soon enough for what is kept for a day. */
    private static final Duration REPLACED_DATA_INTERVAL = Duration.ofSeconds(10);

    private static final Duration DRIFT_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration STORAGE_CHECK_INTERVAL = Duration.ofMillis(900);

    private static final Duration CONTROL_API_TIMEOUT = Duration.ofSeconds(5);

    /** Told when the server has ended or something was done to it; what listens is made after what tells it. */
    static final class Bell implements Runnable {

        private final AtomicReference<Runnable> listener = new AtomicReference<>(() -> {});

        @Override
        public void run() {
            listener.get().run();
        }
    }

    AgentConfiguration(Environment environment) {
        if (environment.containsProperty(HOST)) {
            throw new IllegalStateException(
                    HOST + " is set, and with spring.aot.enabled this is the agent of a PostgreSQL"
                            + " node whatever is set: start that of a host without it");
        }
    }

    @Bean
    Bell bell() {
        return new Bell();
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
    RecordFile recordFile(AgentSettings settings) throws IOException {
        return new RecordFile(settings.stateDirectory().toAbsolutePath(), settings.cluster(), settings.node());
    }

    @Bean
    Patience.Pause pause() {
        return Thread::sleep;
    }

    @Bean
    PostgresEngine postgresEngine(
            AgentSettings settings, LongSupplier nanoClock, Patience.Pause pause, InstantSource clock, Bell bell)
            throws PostgresException {
        return PostgresEngine.of(settings.engine(), new Patience(nanoClock, pause), clock, bell);
    }

    @Bean
    PrimaryLease primaryLease(AgentSettings settings, @SuppressWarnings("UnusedVariable") RecordFile recordFile)
            throws IOException {
        return new PrimaryLease(
                new BootClock(),
                settings.stateDirectory().toAbsolutePath(),
                settings.engine().data(),
                UUID.randomUUID().toString());
    }

    @Bean
    CommandFailures commandFailures(PostgresEngine engine, PrimaryLease lease, LongSupplier nanoClock) {
        return new CommandFailures(new PostgresWork(engine, lease), nanoClock);
    }

    @Bean(initMethod = "resumeAfterRestart")
    OrderDesk orderDesk(RecordFile recordFile, CommandFailures commands, AgentSettings settings, Bell bell)
            throws IOException {
        return new OrderDesk(
                recordFile,
                commands,
                settings.orderWait(),
                Thread.ofVirtual().name("order-", 0).factory(),
                bell);
    }

    @Bean
    Wakefulness wakefulness(LongSupplier nanoClock, InstantSource clock, AgentSettings settings) {
        return new Wakefulness(nanoClock, clock, settings.freezeTolerance());
    }

    @Bean(initMethod = "start")
    GuardLoop heartbeat(Wakefulness wakefulness) {
        return new GuardLoop(
                wakefulness::look,
                HEARTBEAT,
                Thread.ofPlatform().name("heartbeat").factory());
    }

    /** On a thread of its own, so that nothing keeps it from ending a server. */
    @Bean(initMethod = "start")
    GuardLoop leaseLoop(PostgresEngine engine, OrderDesk desk, PrimaryLease lease) {
        return new GuardLoop(
                new LeaseWatch(engine, desk, lease)::look,
                HEARTBEAT,
                Thread.ofPlatform().name("lease").factory());
    }

    @Bean
    Housekeeping housekeeping(PostgresEngine engine, AgentSettings settings) {
        return new Housekeeping(engine, settings.keepReplaced(), settings.keepReplacedCopies());
    }

    @Bean(initMethod = "start")
    GuardLoop serverLogLoop(Housekeeping housekeeping) {
        return new GuardLoop(
                housekeeping::boundServerLog,
                SERVER_LOG_INTERVAL,
                Thread.ofPlatform().name("server-log").factory());
    }

    /** On a thread of its own: to unlink a large database takes minutes. */
    @Bean(initMethod = "start")
    GuardLoop replacedDataLoop(Housekeeping housekeeping) {
        return new GuardLoop(
                housekeeping::deleteReplaced,
                REPLACED_DATA_INTERVAL,
                Thread.ofPlatform().name("replaced-data").factory());
    }

    /** On a thread of its own: an archive may take minutes for a file. */
    @Bean(initMethod = "start")
    GuardLoop lateArchivingLoop(Housekeeping housekeeping, AgentSettings settings) {
        return new GuardLoop(
                housekeeping::archiveWhatWasLeft,
                settings.repairPause(),
                Thread.ofPlatform().name("late-archiving").factory());
    }

    @Bean
    ControlContact controlContact(LongSupplier nanoClock) {
        return new ControlContact(nanoClock);
    }

    @Bean
    Guard guard(
            PostgresEngine engine,
            OrderDesk desk,
            Wakefulness wakefulness,
            ControlContact contact,
            AgentSettings settings,
            LongSupplier nanoClock) {
        return new Guard(engine, desk, wakefulness, contact, settings.timings(), nanoClock);
    }

    @Bean(initMethod = "start")
    GuardLoop driftLoop(PostgresEngine engine, OrderDesk desk, Guard guard) {
        return new GuardLoop(
                new DriftMonitor(engine, desk, guard)::check,
                DRIFT_CHECK_INTERVAL,
                Thread.ofPlatform().name("drift").factory());
    }

    @Bean
    StorageProbe storageProbe(PostgresEngine engine, Guard guard, AgentSettings settings, LongSupplier nanoClock) {
        // A write that blocks must not occupy the carrier of a virtual thread.
        Executor writer =
                write -> Thread.ofPlatform().name("storage-write").daemon().start(write);
        return new StorageProbe(
                engine::probeStorage,
                () -> guard.status().seen().flatMap(Observation::flushed),
                settings.writeTimeout(),
                writer,
                nanoClock);
    }

    @Bean(initMethod = "start")
    GuardLoop storageLoop(StorageProbe probe) {
        return new GuardLoop(
                probe::check,
                STORAGE_CHECK_INTERVAL,
                Thread.ofPlatform().name("storage").factory());
    }

    @Bean
    EndOfAgent endOfAgent(PostgresEngine engine, AgentSettings settings) {
        return new EndOfAgent(engine, settings.stopWithAgent());
    }

    /** The event is published before the web server stops, so the agent still receives the switchover's commands. */
    @Bean
    ApplicationListener<ContextClosedEvent> shutdownSwitchover(
            AgentSettings agent,
            ShutdownSwitchoverSettings settings,
            Guard guard,
            ObjectProvider<RestClient.Builder> builder,
            LongSupplier nanoClock,
            Patience.Pause pause) {
        if (!agent.stopWithAgent() || settings.url().isEmpty()) {
            return _ -> {};
        }
        var control = new HttpClients(builder.getObject(), CONTROL_API_TIMEOUT, settings.token())
                .service(ShutdownSwitchover.ControlApi.class, settings.url().get(), CONTROL_API_TIMEOUT);
        BooleanSupplier isPrimaryWithStandbys = () -> guard.status()
                .seen()
                .filter(server -> !server.inRecovery() && !server.standbys().isEmpty())
                .isPresent();
        var switchover =
                new ShutdownSwitchover(control, agent.cluster(), agent.node(), isPrimaryWithStandbys, nanoClock, pause);
        return _ -> {
            try {
                switchover.run(settings.timeout());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** @param endOfAgent closed after the loop, which would start the server again */
    @Bean(initMethod = "start")
    GuardLoop guardLoop(
            Guard guard, AgentSettings settings, Bell bell, @SuppressWarnings("UnusedVariable") EndOfAgent endOfAgent) {
        GuardLoop loop = new GuardLoop(
                guard::look,
                settings.interval(),
                Thread.ofPlatform().name("guard").factory());
        bell.listener.set(loop::nudge);
        return loop;
    }
}
