package dev.holdfast.failover.publication.dns;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if BIND is not installed, and prints how to install it. In CI, the tests run and fail instead. */
public final class BindAvailableCondition implements ExecutionCondition {

    private static final String MISSING =
            "BIND (named) is not installed; install it with: apt-get install --no-install-recommends bind9";

    /** Finds the executable in the usual installation paths. */
    static Optional<Path> executable() {
        return Stream.of("/usr/sbin/named", "/usr/local/sbin/named", "/opt/homebrew/sbin/named")
                .map(Path::of)
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if ("true".equals(System.getenv("CI")) || executable().isPresent()) {
            return ConditionEvaluationResult.enabled("runs against a real BIND");
        }
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + MISSING);
        return ConditionEvaluationResult.disabled(MISSING);
    }
}
