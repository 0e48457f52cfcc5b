package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A gateway cookie that pins a client to a node or region for as long as that target is available.
 *
 * @param name cookie name
 * @param maxAge cookie lifetime, up to {@code 400d}. By default, it expires when the browser closes.
 * @param scope whether clients stay on a node or in a region. Defaults to {@code NODE}.
 */
public record StickyCookie(
        @NotNull @Size(max = 100) @Pattern(regexp = HashKey.TOKEN, message = HashKey.TOKEN_MESSAGE)
        String name,

        Optional<@DurationMin(seconds = 1) @DurationMax(days = 400) Duration> maxAge,

        Scope scope) {

    /** The target to which clients are pinned. */
    public enum Scope {
        NODE,
        REGION
    }

    public StickyCookie {
        scope = requireNonNullElse(scope, Scope.NODE);
    }
}
