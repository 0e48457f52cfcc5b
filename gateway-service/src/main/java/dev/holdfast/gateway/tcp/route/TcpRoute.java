package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.agent.AgentAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/** The allowed targets for the connections of one listener, according to the latest known state. */
public sealed interface TcpRoute permits ReadWriteRoute, ReadOnlyRoute {

    /** Returns whether an established connection to {@code target} may continue. */
    boolean allowsExisting(TcpTarget target);

    /** Returns whether a connection that has just been opened to {@code target} may be used. */
    boolean allowsNew(TcpTarget target);

    /**
     * Selects the target for a new connection, or returns empty if the connection must wait.
     *
     * @param tried targets that have just refused the connection
     * @param open returns the number of connections from this gateway to a target
     * @param turn any counter that increases with each call, used to rotate among equal targets
     */
    Optional<TcpTarget> choose(Set<TcpTarget> tried, ToIntFunction<TcpTarget> open, int turn);

    /** Returns the agent that reports whether the target accepts clients; empty with no agent or several targets. */
    Optional<AgentAddress> agent();

    /**
     * Returns the route that applies once the agent reports that its node accepts clients, or empty if it would be the
     * same. A promoted node accepts clients before the store records it.
     */
    Optional<TcpRoute> afterPromotion();

    /** Returns a human-readable reason for closing the connections that this route does not allow. */
    String explanation();
}
