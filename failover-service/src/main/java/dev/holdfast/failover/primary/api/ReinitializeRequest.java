package dev.holdfast.failover.primary.api;

import dev.holdfast.api.VisibleText;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The options for reinitializing a standby.
 *
 * @param reason reason, recorded in the journal
 * @param epoch expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.
 */
public record ReinitializeRequest(
        Optional<
                        @Size(max = FailoverRequest.MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,
        Optional<@Min(1) Long> epoch) {

    static final ReinitializeRequest EMPTY = new ReinitializeRequest(Optional.empty(), Optional.empty());
}
