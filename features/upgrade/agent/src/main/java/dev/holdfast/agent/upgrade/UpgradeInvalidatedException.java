package dev.holdfast.agent.upgrade;

/** Evidence that the subscriber cannot get the publisher's data, so that repeating the task is pointless. */
final class UpgradeInvalidatedException extends Exception {

    private static final long serialVersionUID = 1L;

    UpgradeInvalidatedException(String message) {
        super(message);
    }
}
