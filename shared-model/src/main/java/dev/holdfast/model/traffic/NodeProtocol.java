package dev.holdfast.model.traffic;

/** The upstream protocol from gateways to the nodes of a cluster, independent of the client's protocol. */
public enum NodeProtocol {
    /** HTTP/1.1. */
    HTTP1,
    /** HTTP/1.1 over TLS. */
    HTTPS,
    /** Cleartext HTTP/2 with prior knowledge. */
    H2C,
    /** HTTP/2 over TLS, negotiated with ALPN. */
    H2;

    public boolean usesTls() {
        return this == HTTPS || this == H2;
    }

    /** Returns whether this is HTTP/2, which gRPC requires. */
    public boolean isHttp2() {
        return this == H2C || this == H2;
    }
}
