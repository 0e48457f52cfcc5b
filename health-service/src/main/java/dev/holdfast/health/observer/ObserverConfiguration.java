package dev.holdfast.health.observer;

import dev.holdfast.health.probe.MonitorRoleSettings;
import dev.holdfast.health.probe.NettyProber;
import dev.holdfast.health.probe.Prober;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.tls.ClientBundles;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Hooks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** Wires the observer to the system clock, threads and sockets. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ObserverSettings.class, IsolationProperties.class, MonitorRoleSettings.class})
class ObserverConfiguration {

    private static final Logger log = LoggerFactory.getLogger(ObserverConfiguration.class);

    /** One thread can check ten thousand nodes per second. The others share the expensive TLS handshakes. */
    private static final int NETWORK_THREADS = 3;

    /** A check that times out while connecting fails again when its connection is closed. That error is expected. */
    ObserverConfiguration() {
        Hooks.onErrorDropped(failure -> log.debug("error after a check had completed", failure));
    }

    @Bean(destroyMethod = "dispose")
    LoopResources probeLoops() {
        return LoopResources.create("health-probes", NETWORK_THREADS, true);
    }

    @Bean
    Scheduler checkLoop(LoopResources probeLoops) {
        return NettyProber.firstEventLoop(probeLoops);
    }

    @Bean(destroyMethod = "dispose")
    Scheduler publishing() {
        return Schedulers.newSingle("opinion-publisher");
    }

    @Bean(destroyMethod = "dispose")
    Scheduler heartbeats() {
        return Schedulers.newSingle("observer-heartbeat");
    }

    @Bean
    NettyProber prober(
            LoopResources probeLoops,
            Scheduler checkLoop,
            HeartbeatTracker heartbeatTracker,
            ClientBundles bundles,
            MonitorRoleSettings monitorRole) {
        return new NettyProber(
                probeLoops,
                checkLoop,
                System::nanoTime,
                Clock.systemUTC(),
                heartbeatTracker::latestNodeHeartbeats,
                bundles,
                monitorRole);
    }

    @Bean
    SignalSource certificateSignals(NettyProber prober) {
        return prober.certificateSignals();
    }

    @Bean
    LocalObserver localObserver(
            ObserverSettings settings,
            IsolationProperties isolation,
            ClusterStateStore store,
            HeartbeatTracker heartbeatTracker,
            Prober prober,
            Scheduler checkLoop,
            Scheduler publishing,
            Scheduler heartbeats,
            MeterRegistry meters,
            SecretFiles secrets) {
        ObserverContext context = new ObserverContext(
                store,
                heartbeatTracker::sendHeartbeat,
                prober,
                checkLoop,
                publishing,
                heartbeats,
                System::nanoTime,
                Clock.systemUTC(),
                new SplittableRandom(),
                meters,
                secrets);
        return new LocalObserver(
                settings,
                isolation.settings(),
                context,
                Thread.ofVirtual().name("observer-topology-", 0).factory());
    }
}
