package dev.holdfast.health.observer;

import dev.holdfast.health.probe.NettyProber;
import dev.holdfast.health.probe.Prober;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.ObserverRegistry;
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

/** Gives the observer real time, threads and sockets. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ObserverSettings.class, IsolationDetection.class})
class ObserverConfiguration {

    private static final Logger log = LoggerFactory.getLogger(ObserverConfiguration.class);

    /** One can check ten thousand nodes a second; the others help with handshakes of TLS, which take their time. */
    private static final int NETWORK_THREADS = 3;

    /** A check that times out while it connects fails once more when its connection is closed, which is no news. */
    ObserverConfiguration() {
        Hooks.onErrorDropped(failure -> log.debug("after a check had ended", failure));
    }

    @Bean(destroyMethod = "dispose")
    LoopResources probeLoops() {
        return LoopResources.create("health-probes", NETWORK_THREADS, true);
    }

    @Bean
    Scheduler checkLoop(LoopResources probeLoops) {
        return NettyProber.firstOf(probeLoops);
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
    OwnHeartbeat ownHeartbeat(ObserverRegistry registry, NodeHeartbeats nodes) {
        return new OwnHeartbeat(registry, nodes, System::nanoTime);
    }

    @Bean
    Prober prober(LoopResources probeLoops, Scheduler checkLoop, OwnHeartbeat ownHeartbeat) {
        return new NettyProber(probeLoops, checkLoop, System::nanoTime, Clock.systemUTC(), ownHeartbeat::newestOfNodes);
    }

    @Bean
    LocalObserver localObserver(
            ObserverSettings settings,
            IsolationDetection isolation,
            ClusterStateStore store,
            OwnHeartbeat ownHeartbeat,
            Prober prober,
            Scheduler checkLoop,
            Scheduler publishing,
            Scheduler heartbeats,
            MeterRegistry meters) {
        Surroundings world = new Surroundings(
                store,
                ownHeartbeat::beat,
                prober,
                checkLoop,
                publishing,
                heartbeats,
                System::nanoTime,
                Clock.systemUTC(),
                new SplittableRandom(),
                meters);
        return new LocalObserver(
                settings,
                isolation.settings(),
                world,
                Thread.ofVirtual().name("observer-topology-", 0).factory());
    }
}
