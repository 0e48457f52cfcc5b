package dev.holdfast.model.policy;

import static dev.holdfast.model.hook.RestartHook.CREDENTIAL;
import static dev.holdfast.model.hook.RestartHook.CREDENTIAL_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The HTTP webhooks that fence and promote the nodes of a generic service: the active node of an active-passive
 * cluster, or the required spares of an N+1 cluster. In each URL, {@code {node}} expands to the node ID and
 * {@code {address}} to its {@code host:port}. Omitted fields take their defaults.
 *
 * @param fence URL that stops a node from serving. 200 or 204 means that the node has stopped until a later call allows
 *     it to serve. Required except in N+1 clusters. {@code {node}} and {@code {address}} are substituted in all URLs.
 * @param promote URL that makes a node active. 200 or 204 confirms it.
 * @param verify URL that verifies the new active node. Defaults to none, so the health check decides.
 * @param rejoin URL that returns a node to the cluster as a standby or spare. 200 or 204 means that it has rejoined.
 *     Defaults to none.
 * @param primary node that is active when the cluster is declared. Defaults to the node with the highest priority.
 * @param timeout timeout of one call. Defaults to {@code 5s}.
 * @param authorization value of the {@code Authorization} header. Responses mask it as {@code ***}; send {@code ***} to
 *     keep the stored value. Defaults to none.
 * @param timing timeouts of the failover phases
 * @param flapping limit on repeated automatic failovers
 * @param hooks HTTP hooks called before or after a failover or switchover. Defaults to none.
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

        Optional<@Size(max = 4096) @Pattern(regexp = CREDENTIAL, message = CREDENTIAL_MESSAGE) Secret> authorization,

        FailoverPolicy.@Valid Timing timing,
        FailoverPolicy.@Valid Flapping flapping,
        @Size(max = 10) List<@NotNull @Valid FailoverHook> hooks)
        implements SecretScope {

    static final String URL = "https?://[\\x21-\\x7e]+";

    static final String URL_MESSAGE = "must be an http or https URL";

    public WebhookSettings {
        timeout = requireNonNullElse(timeout, Duration.ofSeconds(5));
        timing = requireNonNullElse(timing, FailoverPolicy.Timing.DEFAULT);
        flapping = requireNonNullElse(flapping, FailoverPolicy.Flapping.DEFAULT);
        hooks = requireNonNullElse(hooks, List.of());
    }

    /**
     * Returns the equivalent failover policy. The fence hook's response is the proof of fencing, and data durability is
     * not guaranteed.
     */
    public FailoverPolicy toFailoverPolicy() {
        return new FailoverPolicy(
                FailoverPolicy.Durability.FENCE,
                1,
                FailoverPolicy.OnCrash.RESTART,
                0L,
                timing,
                flapping,
                hooks,
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
    }

    @Override
    public Set<String> secretRecipients() {
        return SecretScope.origins(promote, fence.orElse(promote), verify.orElse(promote), rejoin.orElse(promote));
    }
}
