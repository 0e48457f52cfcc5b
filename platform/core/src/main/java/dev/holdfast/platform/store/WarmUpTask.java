package dev.holdfast.platform.store;

/**
 * Runs code that is rarely needed, but urgent when it is, so that the JVM loads and compiles it in advance. A service runs
 * each bean of this type several times in the background, as soon as it has a store that accepts writes.
 */
@FunctionalInterface
public interface WarmUpTask {

    /**
     * Runs the code in a transaction that is rolled back. The transaction does not hold the revision lock, so it must
     * write only new resources. The store's revision in it is random, which makes it suitable for unique IDs.
     *
     * @return false if the task must be tried again later
     */
    boolean run(StateChange change);
}
