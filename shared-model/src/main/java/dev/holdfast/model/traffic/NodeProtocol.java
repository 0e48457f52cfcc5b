package dev.holdfast.model.traffic;

/** The upstream protocol from gateways to the nodes of a cluster, independent of the client's protocol. */
public enum NodeProtocol {
    /** HTTP/1.1. */
    HTTP1,
    /** HTTP/1.1 over TLS. */
    HTTPS,
    /** Cleartext HTTP/2 with prior knowledge; required for gRPC. */
    H2C
}
