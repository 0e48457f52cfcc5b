package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The request rate limit for one client on one gateway. Excess requests are rejected with 429.
 *
 * @param requests requests allowed per client and gateway in each period. Excess requests receive 429.
 * @param per length of the period. Defaults to {@code 1s}.
 * @param burst requests allowed at once after an idle period. Defaults to the value of {@code requests}.
 * @param client how clients are identified. Defaults to the client address.
 */
public record RateLimit(
        @NotNull @Min(1) @Max(1_000_000) Integer requests,
        @DurationMin(millis = 1) @DurationMax(hours = 1) Duration per,
        @Min(1) @Max(1_000_000) Integer burst,
        Optional<@Valid Client> client) {

    /**
     * Identifies clients by a header value. Requests without the header are identified by address.
     *
     * @param header header that identifies the client, which clients must not be able to forge. Requests without it use
     *     the client address.
     */
    public record Client(
            @NotNull @Size(max = 100) @Pattern(regexp = HashKey.TOKEN, message = HashKey.TOKEN_MESSAGE)
            String header) {}

    public RateLimit {
        per = requireNonNullElse(per, Duration.ofSeconds(1));
        // The default is null if requests is missing, which validation reports.
        burst = burst == null ? requests : burst;
    }

    /** Returns the time that an empty bucket needs to refill completely. */
    public Duration refillTime() {
        return per.multipliedBy(burst).dividedBy(requests);
    }
}
