package dev.holdfast.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails the unit tier if a test has started a process. Applies to every module that uses this test jar. */
public final class ExternalProcessCheck implements AfterAllCallback {

    @Override
    public void afterAll(ExtensionContext context) {
        if (Boolean.getBoolean("holdfast.test.unit") && hasStartedProcess()) {
            throw new AssertionError("Unit tests must not start a process: rename the first class that fails to *IT");
        }
    }

    /** On Unix the JDK waits for each child on a pooled thread, which outlives the child by a minute. */
    static boolean hasStartedProcess() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("process reaper"));
    }
}
