package dev.holdfast.failover.storecluster.consensus;

import java.util.Optional;

/** One value in a consensus system, with linearizable reads and compare-and-set. Calls must not overlap. */
public interface ConsensusRegister extends AutoCloseable {

    /**
     * The content of the register.
     *
     * @param version an opaque token that changes with every write
     * @param value empty if the register was never written, or was cleared
     */
    record Entry(String version, Optional<String> value) {}

    /**
     * Returns the current content.
     *
     * @throws ConsensusException if the system is unreachable, has no quorum or denies access
     */
    Entry read();

    /**
     * Writes the value if the register still has the expected version.
     *
     * @return the new version; empty if the register has another version, except perhaps if it has this value
     * @throws ConsensusException as {@link #read} does; the value may or may not have been written
     */
    Optional<String> compareAndSet(String expectedVersion, String value);

    /** Returns where an operator finds the value, such as {@code etcd key /holdfast/store}. Thread-safe. */
    String location();

    @Override
    void close();
}
