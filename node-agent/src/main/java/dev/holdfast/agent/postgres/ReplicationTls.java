package dev.holdfast.agent.postgres;

import java.util.Optional;

/**
 * TLS settings for connections to other nodes: replication, rewind, clone and the agent's own queries.
 *
 * @param mode a libpq {@code sslmode}
 * @param rootCertificate path of the trusted CA certificates; empty for libpq's default
 */
public record ReplicationTls(String mode, Optional<String> rootCertificate) {

    public static final ReplicationTls DEFAULT = new ReplicationTls("prefer", Optional.empty());

    /** Returns whether unencrypted connections are rejected. */
    public boolean isRequired() {
        return mode.equals("require") || mode.startsWith("verify-");
    }

    /** Returns options to append to a connection string, each with a leading space. */
    public String libpqOptions() {
        return " sslmode=" + mode
                + rootCertificate
                        .map(path -> " sslrootcert=" + LibpqQuoting.quote(path))
                        .orElse("");
    }
}
