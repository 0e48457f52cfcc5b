package dev.holdfast.health.observer;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Creates an observer that has not started and therefore checks no nodes. */
public final class IdleObserver {

    private IdleObserver() {}

    public static LocalObserver on(InMemoryClusterStateStore store) {
        Scheduler immediate = Schedulers.immediate();
        ObserverContext context = new ObserverContext(
                store,
                store,
                target -> Mono.empty(),
                immediate,
                immediate,
                immediate,
                () -> 0,
                () -> Instant.EPOCH,
                new Random(1),
                new SimpleMeterRegistry(),
                SecretFiles.NONE);
        return new LocalObserver(
                new ObserverSettings(new ObserverId("health-1"), "zone-a", 3),
                new IsolationSettings(Duration.ofSeconds(10), 3),
                context,
                Thread::new);
    }
}
