package dev.holdfast.agent.postgres;

import java.util.Optional;

/**
 * TLS settings for connections to other nodes: replication, rewind, clone and the agent's own queries.
 *
 * @param mode a libpq {@code sslmode}
 * @param rootCertificate path of the trusted CA certificates; empty for libpq's default
 * @param clientCertificate path of a PEM file with the certificate and key that authenticate this node; empty if a
 *     password does
 */
public record ReplicationTls(String mode, Optional<String> rootCertificate, Optional<String> clientCertificate) {

    public static final ReplicationTls DEFAULT = new ReplicationTls("prefer", Optional.empty());

    /** Creates settings without a client certificate. */
    public ReplicationTls(String mode, Optional<String> rootCertificate) {
        this(mode, rootCertificate, Optional.empty());
    }

    public ReplicationTls withoutClientCertificate() {
        return new ReplicationTls(mode, rootCertificate);
    }

    /** Returns whether unencrypted connections are rejected. */
    public boolean isRequired() {
        return mode.equals("require") || mode.startsWith("verify-");
    }

    /** Returns options to append to a connection string, each with a leading space. */
    public String libpqOptions() {
        return " sslmode=" + mode
                + rootCertificate
                        .map(path -> " sslrootcert=" + LibpqQuoting.quote(path))
                        .orElse("")
                + clientCertificate
                        .map(LibpqQuoting::quote)
                        .map(path -> " sslcert=" + path + " sslkey=" + path)
                        .orElse("");
    }
}
