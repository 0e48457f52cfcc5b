package dev.holdfast.platform.operation.polling;

import dev.holdfast.platform.operation.StepResult;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An idempotent call that a running step repeats until it has a result.
 *
 * @param key identifies the attempt of the step
 * @param body blocks, and returns empty to be called again. It may throw {@code RestClientException}
 */
public record StepCall(String key, Supplier<Optional<StepResult>> body) {}
