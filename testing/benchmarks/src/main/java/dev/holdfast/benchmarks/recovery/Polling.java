package dev.holdfast.benchmarks.recovery;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for conditions, and tolerates unreachable services and servers meanwhile. */
final class Polling {

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Polling() {}

    static ConditionFactory eventually(String description) {
        return await(description)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsMatching(e -> e instanceof IOException || e instanceof SQLException);
    }

    static boolean holdsWithin(Duration timeout, Callable<Boolean> condition) {
        try {
            eventually("the condition holds").atMost(timeout).until(condition);
            return true;
        } catch (ConditionTimeoutException _) {
            return false;
        }
    }
}
