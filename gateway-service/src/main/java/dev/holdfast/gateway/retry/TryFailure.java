package dev.holdfast.gateway.retry;

/** How a try can fail. */
public enum TryFailure {
    /** Nothing listens at the node's address. */
    REFUSED("refused", true, true),
    /** No connection came about in another way: no answer to the connect, no way there, unknown host, or no agreement on TLS. */
    NOT_CONNECTED("unreachable", true, true),
    /**
     * The connection was closed before the request began, or the node has refused it unseen, as it
     * does when it closes an HTTP/2 connection in good order. Says nothing of the node.
     */
    NOT_SENT("not-sent", true, false),
    /** All of the gateway's connections to the node were in use. Says nothing about the node. */
    POOL_EXHAUSTED("pool-exhausted", true, false),
    /** The node has closed a connection that was kept since earlier requests, as it may. That says nothing of the node. */
    STALE("stale", false, false),
    /** The connection broke, or carried something else than HTTP, before the response headers. */
    RESET("reset", false, true),
    /** The answer's status line and headers are larger than this gateway takes. They would be from another node, too. */
    OVERSIZED_HEAD("oversized", false, false),
    /** No response headers in time. */
    TIMED_OUT("timeout", false, true),
    /** Nobody was answered for far longer than the cluster usually takes, and another node, asked as well, was first. */
    SLOW("slow", false, true),
    /** Answered 502, 503 or 504. */
    FAILURE_STATUS("status", false, true),
    /** A regional gateway has refused it as one too many. That says nothing of the gateway, and others may have room. */
    OVERLOADED("overload", false, false);

    private final String word;
    private final boolean neverSent;
    private final boolean blamesNode;

    TryFailure(String word, boolean neverSent, boolean blamesNode) {
        this.word = word;
        this.neverSent = neverSent;
        this.blamesNode = blamesNode;
    }

    /** As it stands in metrics and answers. */
    public String word() {
        return word;
    }

    /** Whether the node has certainly seen nothing of the request. */
    public boolean neverSent() {
        return neverSent;
    }

    /** Whether nothing is known but that the answer hasn't come yet. */
    public boolean isSlowness() {
        return this == TIMED_OUT || this == SLOW;
    }

    /** Whether it counts towards the node's ejection. */
    public boolean blamesNode() {
        return blamesNode;
    }
}
