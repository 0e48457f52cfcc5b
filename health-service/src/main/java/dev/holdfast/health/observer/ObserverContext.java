package dev.holdfast.health.observer;

import dev.holdfast.health.probe.Prober;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import reactor.core.scheduler.Scheduler;

/**
 * The external dependencies of an observer.
 *
 * @param checkLoop runs one task at a time, without delay
 * @param publishing runs one task at a time; tasks block on the store
 * @param heartbeats like {@code publishing}, but separate, so that a long publication does not delay a heartbeat
 */
record ObserverContext(
        ClusterStateStore store,
        ObserverRegistry registry,
        Prober prober,
        Scheduler checkLoop,
        Scheduler publishing,
        Scheduler heartbeats,
        LongSupplier nanoClock,
        InstantSource clock,
        RandomGenerator random,
        MeterRegistry meters,
        SecretFiles secrets) {}
