package dev.holdfast.model.hook;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * An endpoint on the node's own address that is polled with GET. The node receives traffic only after it returns 200.
 *
 * @param path path on the node that is polled with GET until it returns 200
 * @param interval time between requests. Defaults to {@code 1s}.
 * @param timeout timeout of one request. Defaults to {@code 2s}.
 */
public record SynchronizationHook(
        @NotNull
        @Size(max = 2048)
        @Pattern(regexp = "/[\\x21-\\x7e]*", message = "must start with a slash and must not contain spaces")
        String path,

        @DurationMin(millis = 100) @DurationMax(hours = 1) Duration interval,
        @DurationMin(millis = 10) @DurationMax(minutes = 5) Duration timeout) {

    public SynchronizationHook {
        interval = requireNonNullElse(interval, Duration.ofSeconds(1));
        timeout = requireNonNullElse(timeout, Duration.ofSeconds(2));
    }
}
