package dev.holdfast.failover.primary.api;

import dev.holdfast.api.VisibleText;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.web.Caller;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.Optional;

/**
 * The options of a switchover.
 *
 * @param target node to promote. Defaults to the best standby.
 * @param at start time, at most 30 days ahead. Defaults to now.
 * @param reason reason, recorded in the journal
 * @param epoch expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.
 */
public record SwitchoverRequest(
        Optional<NodeId> target,
        Optional<Instant> at,
        Optional<
                        @Size(max = FailoverRequest.MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,
        Optional<@Min(1) Long> epoch) {

    public static final SwitchoverRequest EMPTY =
            new SwitchoverRequest(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * Returns the request for the decider, which starts the switchover immediately.
     *
     * @param force whether to proceed despite holds, and even if failover slots are lost
     */
    public RequestTemplate toTemplate(Caller caller, boolean force) {
        return new RequestTemplate(
                epoch,
                current -> new OperatorRequest.Switchover(
                        current, caller.name(), target, reason.orElse(""), Optional.empty(), force, caller.agent()));
    }
}
