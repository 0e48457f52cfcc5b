package dev.holdfast.failover.primary.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The options of a manual failover.
 *
 * @param target node to promote. Defaults to the best standby.
 * @param allowDataLoss promotes even if acknowledged writes may be lost. Requires the {@code admin} scope and a reason.
 *     Defaults to {@code false}.
 * @param reason reason, recorded in the journal
 * @param epoch expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.
 */
public record FailoverRequest(
        Optional<NodeId> target,
        Boolean allowDataLoss,
        Optional<
                        @Size(max = MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,
        Optional<@Min(1) Long> epoch) {

    static final int MAX_REASON_LENGTH = 1000;

    public static final FailoverRequest EMPTY =
            new FailoverRequest(Optional.empty(), false, Optional.empty(), Optional.empty());

    public FailoverRequest {
        allowDataLoss = requireNonNullElse(allowDataLoss, false);
    }

    /** Returns the request for the decider. The caller must have authorized {@code allowDataLoss}. */
    public RequestTemplate toTemplate(String operator) {
        return new RequestTemplate(
                epoch,
                current -> new OperatorRequest.Failover(current, operator, target, allowDataLoss, reason.orElse("")));
    }
}
