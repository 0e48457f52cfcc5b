package dev.holdfast.api.upgrade;

/**
 * A reason why an upgrade cannot start.
 *
 * @param type a stable name, such as {@code replica-identity}
 * @param message names the affected objects and the remedy
 */
public record UpgradeObstacle(String type, String message) {}
