package dev.holdfast.gateway;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.forwarding.cache.CacheLimits;
import dev.holdfast.gateway.forwarding.cache.ResponseCache;
import dev.holdfast.gateway.forwarding.mirror.MirrorStage;
import dev.holdfast.gateway.http.stage.StageClocks;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.feed.RoutingFeedClient;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.gateway.settings.NanoClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import reactor.core.scheduler.Schedulers;

/** Configures the request processing stages, in order. Mirroring is last, so that it copies what the nodes receive. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CacheLimits.class)
public class StageConfiguration {

    @Bean
    StageClocks stageClocks(InstantSource clock, NanoClock nanoClock) {
        return new StageClocks(clock, nanoClock, Schedulers.parallel());
    }

    @Bean
    @Order(1)
    ResponseCache responseCache(
            CacheLimits limits,
            GatewaySettings settings,
            StageClocks clocks,
            GatewayMeters meters,
            MeterRegistry registry,
            RoutingFeedClient feed) {
        return subscribe(feed, new ResponseCache(limits, settings.parseTrustedProxies(), clocks, meters, registry));
    }

    @Bean
    @Order(2)
    MirrorStage mirror(RoutingTableHolder table, MeterRegistry registry) {
        return new MirrorStage(table, StageConfiguration::randomPercentile, Schedulers.parallel(), registry);
    }

    private static int randomPercentile() {
        return ThreadLocalRandom.current().nextInt(100);
    }

    /** Holds the lock so that the initial state cannot overwrite a newer state that arrives concurrently. */
    private static <F extends Consumer<RoutingState>> F subscribe(RoutingFeedClient feed, F listener) {
        feed.onChange(listener);
        synchronized (listener) {
            listener.accept(feed.state());
        }
        return listener;
    }
}
