package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.model.replication.ListenerRedirect;
import java.util.Optional;

/**
 * A change of an upgrade, which is stored in one transaction with its event.
 *
 * @param upgrade the next state
 * @param redirect where the listeners of the source lead from then on
 */
public record UpgradeDecision(
        Upgrade upgrade, Optional<ListenerRedirect> redirect, UpgradeEvent event, String message) {}
