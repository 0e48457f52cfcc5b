package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RestartHook;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * How the nodes of any service are fenced and promoted over HTTP: in an active-passive cluster the one active node, in an N+1
 * cluster the spares that are needed. In each URL {@code {node}} stands for the node's id and {@code {address}} for its
 * {@code host:port}. Absent members take the defaults.
 *
 * @param fence 200 or 204 means that the node serves nobody any more, and won't before a later order lets it; only an N+1 cluster
 *     can do without
 * @param promote 200 or 204 means that the node is active
 * @param verify asked of the new active node; default: its health check is enough
 * @param rejoin 200 or 204 means that the node is a standby of the active one, or back in an N+1 cluster; default: nobody is told
 * @param primary the node that is active when the cluster is declared; default: the one of the highest priority
 * @param timeout of one call; default 5 s
 * @param authorization the value of the header {@code Authorization} of each call; a secret
 * @param timing how long each thing may take
 * @param flapping how many automatic failovers need an operator's acknowledgement
 * @param hooks called before and after a failover; default: none
 */
public record WebhookSettings(
        Optional<@Size(max = 2048) @Pattern(regexp = URL, message = URL_MESSAGE) String> fence,

        @NotNull @Size(max = 2048) @Pattern(regexp = URL, message = URL_MESSAGE)
        String promote,

        Optional<@Size(max = 2048) @Pattern(regexp = URL, message = URL_MESSAGE) String> verify,
        Optional<@Size(max = 2048) @Pattern(regexp = URL, message = URL_MESSAGE) String> rejoin,
        Optional<NodeId> primary,

        @DurationMin(millis = 100) @DurationMax(minutes = 10)
        Duration timeout,

        Optional<
                        @Size(max = 4096)
                        @Pattern(
                                regexp = "[\\x21-\\x7e]([\\x20-\\x7e]*[\\x21-\\x7e])?",
                                message = "must be visible ASCII, such as \"Bearer TOKEN\"")
                        String>
                authorization,

        FailoverPolicy.@Valid Timing timing,
        FailoverPolicy.@Valid Flapping flapping,
        @Size(max = 10) List<@NotNull @Valid FailoverHook> hooks) {

    static final String URL = "https?://[\\x21-\\x7e]+";

    static final String URL_MESSAGE = "must be an http or https URL";

    @SuppressWarnings("OptionalAssignedToNull") // Absent in the document reaches the constructor as null.
    public WebhookSettings {
        fence = requireNonNullElse(fence, Optional.empty());
        verify = requireNonNullElse(verify, Optional.empty());
        rejoin = requireNonNullElse(rejoin, Optional.empty());
        primary = requireNonNullElse(primary, Optional.empty());
        timeout = requireNonNullElse(timeout, Duration.ofSeconds(5));
        authorization = requireNonNullElse(authorization, Optional.empty());
        timing = requireNonNullElse(timing, FailoverPolicy.Timing.DEFAULT);
        flapping = requireNonNullElse(flapping, FailoverPolicy.Flapping.DEFAULT);
        hooks = requireNonNullElse(hooks, List.of());
    }

    /** How the active node is replaced: the fence hook's word is the proof, and nothing is claimed of what the nodes hold. */
    public FailoverPolicy failover() {
        return new FailoverPolicy(
                FailoverPolicy.Durability.FENCE,
                1,
                FailoverPolicy.OnCrash.RESTART,
                0L,
                timing,
                flapping,
                hooks,
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT);
    }

    public WebhookSettings with(List<FailoverHook> others) {
        return new WebhookSettings(
                fence, promote, verify, rejoin, primary, timeout, authorization, timing, flapping, others);
    }

    public WebhookSettings withAuthorization(Optional<String> value) {
        return new WebhookSettings(fence, promote, verify, rejoin, primary, timeout, value, timing, flapping, hooks);
    }

    /** As it may be shown to anyone. */
    public WebhookSettings withHiddenSecret() {
        return withAuthorization(authorization.map(secret -> RestartHook.HIDDEN));
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "WebhookSettings[fence=" + fence + ", promote=" + promote + ", verify=" + verify + ", rejoin=" + rejoin
                + ", primary=" + primary + ", timeout=" + timeout + "]";
    }
}
