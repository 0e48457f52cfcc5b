package dev.holdfast.agent.instance;

import dev.holdfast.agent.artifact.ArtifactStore;
import java.time.InstantSource;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The dependencies that all instances share.
 *
 * @param nanoClock measures backoff
 * @param bootId changes with each boot of the machine
 * @param restarts counts process restarts
 */
public record InstanceContext(
        ArtifactStore artifacts,
        InstanceLauncher launcher,
        InstantSource clock,
        LongSupplier nanoClock,
        String bootId,
        LongAdder restarts) {}
