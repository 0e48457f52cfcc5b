package dev.holdfast.agent.postgres;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificate that the agent manages for its server, and the client certificates that the server accepts.
 *
 * @param certificate the user's PEM file with the certificate and any intermediates
 * @param key the user's PEM file with the private key
 * @param authorities the user's PEM file with the trusted certificate authorities
 * @param directory holds the validated copies of these files, which PostgreSQL uses
 * @param commonNames for each role, the common names of the certificates that may log in as it
 */
public record CertificateSettings(
        Path certificate, Path key, Path authorities, Path directory, Map<InternalRole, List<String>> commonNames) {

    public CertificateSettings {
        commonNames = Map.copyOf(commonNames);
    }

    /** Returns the copy of the certificate and the key. They share a file, so that both are replaced atomically. */
    public Path identityCopy() {
        return directory.resolve("node.pem");
    }

    public Path authoritiesCopy() {
        return directory.resolve("ca.crt");
    }

    public List<String> commonNamesOf(InternalRole role) {
        return commonNames.getOrDefault(role, List.of());
    }

    /** Returns the roles that some certificate may log in as, in a fixed order. */
    public List<InternalRole> roles() {
        return Stream.of(InternalRole.values())
                .filter(role -> !commonNamesOf(role).isEmpty())
                .toList();
    }

    /** Returns the server parameters that enable TLS with the copies. */
    public Map<String, String> parameters() {
        return Map.of(
                "ssl", "on",
                "ssl_cert_file", identityCopy().toString(),
                "ssl_key_file", identityCopy().toString(),
                "ssl_ca_file", authoritiesCopy().toString());
    }

    /** Returns the settings of a connection that presents the certificate, with this libpq {@code sslmode}. */
    public ReplicationTls clientTls(String mode) {
        return new ReplicationTls(
                mode,
                Optional.of(authoritiesCopy().toString()),
                Optional.of(identityCopy().toString()));
    }
}
