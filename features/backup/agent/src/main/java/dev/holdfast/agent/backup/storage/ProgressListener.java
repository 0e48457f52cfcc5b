package dev.holdfast.agent.backup.storage;

import java.util.Optional;

/** Receives the progress of a long task. Must not block. */
@FunctionalInterface
public interface ProgressListener {

    /** Reports the current phase, and the percentage of it that is done if that is known. */
    void report(String phase, Optional<Integer> percent);

    default void report(String phase) {
        report(phase, Optional.empty());
    }
}
