package dev.holdfast.gateway;

import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.cache.CacheLimits;
import dev.holdfast.gateway.cache.ResponseCache;
import dev.holdfast.gateway.fault.FaultInjection;
import dev.holdfast.gateway.mirror.Mirror;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import reactor.core.scheduler.Schedulers;

/**
 * What requests pass on their way to the nodes, in this order. Faults come after the cache, which helps against them as
 * against real ones, and copies are made of what the nodes get.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CacheLimits.class)
public class StageConfiguration {

    @Bean
    @Order(1)
    ResponseCache responseCache(
            CacheLimits limits,
            GatewaySettings settings,
            InstantSource clock,
            NanoClock nanoClock,
            GatewayMeters meters,
            MeterRegistry registry,
            ClusterStateReplica replica) {
        return following(
                replica,
                new ResponseCache(
                        limits,
                        settings.trusted(),
                        new ResponseCache.Clocks(clock, nanoClock, Schedulers.parallel()),
                        meters,
                        registry));
    }

    /** A global gateway hears of no fault: regional ones make it, and once is enough. */
    @Bean
    @Order(2)
    FaultInjection faultInjection(
            InstantSource clock,
            NanoClock nanoClock,
            MeterRegistry registry,
            ClusterStateReplica replica,
            RoleSettings role) {
        FaultInjection faults = new FaultInjection(
                new FaultInjection.Clocks(clock, nanoClock, Schedulers.parallel()),
                StageConfiguration::percentile,
                registry);
        return role.isGlobal() ? faults : following(replica, faults);
    }

    @Bean
    @Order(3)
    Mirror mirror(CurrentTable table, MeterRegistry registry) {
        return new Mirror(table, StageConfiguration::percentile, Schedulers.parallel(), registry);
    }

    private static int percentile() {
        return ThreadLocalRandom.current().nextInt(100);
    }

    /** Locked, so that a newer state that comes meanwhile is not replaced by the present one. */
    private static <F extends Consumer<ClusterState>> F following(ClusterStateReplica replica, F follower) {
        replica.onChange(follower);
        synchronized (follower) {
            follower.accept(replica.state());
        }
        return follower;
    }
}
