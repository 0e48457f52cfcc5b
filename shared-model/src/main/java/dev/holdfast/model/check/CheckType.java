package dev.holdfast.model.check;

/** The protocol of a health check. */
public enum CheckType {
    /** Requests a path and checks the response. */
    HTTP,
    /** An HTTP check over TLS. */
    HTTPS,
    /** Opens a connection, and optionally sends data and checks the response. */
    TCP,
    /** A TCP check over TLS. */
    TLS,
    /** Opens a connection and requests encryption, to which PostgreSQL responds before authentication. */
    POSTGRESQL,
    /** Uses the gRPC health checking protocol. */
    GRPC,
    /** Sends PING to a Redis server and optionally checks its role. */
    REDIS,
    /** Sends a DNS query to the node over UDP. */
    DNS,
    /** Checks that the node has recently sent a heartbeat. */
    HEARTBEAT;

    /** Returns whether this is an HTTP or HTTPS check. */
    public boolean isHttp() {
        return this == HTTP || this == HTTPS;
    }

    /** Returns whether the check can send custom data and match text in the response. */
    public boolean isSendExpect() {
        return this == TCP || this == TLS;
    }
}
