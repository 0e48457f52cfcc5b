package dev.holdfast.failover.maintenance.api;

import dev.holdfast.api.VisibleText;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Options for an operation on one node.
 *
 * @param reason reason, recorded in the journal. Required with {@code force}.
 * @param timeout time to wait for in-flight requests or, when enabling, for the node to receive traffic. Defaults to
 *     the cluster's {@code drainTimeout}, or {@code holdfast.operations.healthy-timeout} ({@code 2m}) when enabling.
 */
public record NodeOperationRequest(
        Optional<
                        @Size(max = MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,
        Optional<@DurationMin(millis = 1) @DurationMax(days = 1) Duration> timeout) {

    /** Leaves room for the operation's name in the reason sent to region-service, which allows 500 characters. */
    static final int MAX_REASON_LENGTH = 400;

    static final NodeOperationRequest EMPTY = new NodeOperationRequest(Optional.empty(), Optional.empty());
}
