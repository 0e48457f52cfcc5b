package dev.holdfast.failover.webhook;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.policy.WebhookSettings;
import java.time.Duration;
import java.util.Optional;

/** An action that a managed service is requested to perform on a node. */
public enum WebhookAction {
    FENCE(Duration.ofMillis(500)),
    PROMOTE(Duration.ofMillis(500)),
    VERIFY(Duration.ofMillis(500)),
    /** Retried less often, because the node may be down for a long time and nothing waits for it. */
    REJOIN(Duration.ofSeconds(5));

    private final Duration retryDelay;

    WebhookAction(Duration retryDelay) {
        this.retryDelay = retryDelay;
    }

    /** Returns the delay between a failed call and the next attempt. */
    Duration retryDelay() {
        return retryDelay;
    }

    /**
     * Returns the action for a command, or empty if there is none: the standbys of a service do not stream from an
     * upstream, and the service manages its own settings and restarts.
     */
    static Optional<WebhookAction> of(NodeCommand command) {
        return switch (command) {
            case NodeCommand.Fence _ -> Optional.of(FENCE);
            case NodeCommand.Promote _, NodeCommand.Resume _, NodeCommand.Create _ -> Optional.of(PROMOTE);
            case NodeCommand.Follow _, NodeCommand.Reinitialize _ -> Optional.of(REJOIN);
            case NodeCommand.Verify _ -> Optional.of(VERIFY);
            case NodeCommand.Detach _,
                    NodeCommand.Prepare _,
                    NodeCommand.Synchronize _,
                    NodeCommand.Lease _,
                    NodeCommand.Release _,
                    NodeCommand.PausePoolers _,
                    NodeCommand.Restart _,
                    NodeCommand.Configure _,
                    NodeCommand.DropSlots _ -> Optional.empty();
        };
    }

    /** Returns the URL of the action's webhook, or empty if none is configured. */
    public Optional<String> url(WebhookSettings settings) {
        return switch (this) {
            case FENCE -> settings.fence();
            case PROMOTE -> Optional.of(settings.promote());
            case VERIFY -> settings.verify();
            case REJOIN -> settings.rejoin();
        };
    }
}
