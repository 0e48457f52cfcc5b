package dev.holdfast.agent.postgres;

import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the local PostgreSQL server.
 *
 * @param node its name, also used in {@code synchronous_standby_names}
 * @param data the data directory
 * @param configuration contains {@code postgresql.conf}; empty for the data directory
 * @param binDir contains {@code postgres}; empty for the newest installed version
 * @param logFile receives the server's output
 * @param restoreCommand restores WAL from the archive; empty if there is no archive
 */
public record EngineSettings(
        NodeId node,
        Path data,
        Optional<Path> configuration,
        Optional<Path> binDir,
        Optional<String> runAs,
        Path logFile,
        Network network,
        Credentials credentials,
        Map<String, String> parameters,
        Optional<String> restoreCommand,
        Timeouts timeouts) {

    public EngineSettings {
        parameters = Map.copyOf(parameters);
    }

    /** The listen address, the networks of agents and standbys, and the {@code pg_hba.conf} records for clients. */
    public record Network(int port, String listenAddresses, List<String> replicationNetworks, List<String> hba) {

        public Network {
            replicationNetworks = List.copyOf(replicationNetworks);
            hba = List.copyOf(hba);
        }
    }

    /**
     * How the agents of a cluster log in to their own and each other's servers.
     *
     * @param username the superuser that has a password
     * @param tls for connections to other nodes
     * @param certificates empty if the agent manages no certificate, and therefore no {@link InternalRole}
     * @param superuserAccess whether {@code username} may log in from other addresses than loopback
     */
    public record Credentials(
            String username,
            SuperuserPassword superuserPassword,
            ReplicationTls tls,
            Optional<CertificateSettings> certificates,
            boolean superuserAccess) {

        /** Creates credentials with which all connections use the superuser's password. */
        public Credentials(String username, String password, ReplicationTls tls) {
            this(username, SuperuserPassword.of(password), tls, Optional.empty(), true);
        }

        /** Returns the superuser's current password. */
        public String password() {
            return superuserPassword.current();
        }

        /** Returns whether this node logs in to other nodes with its certificate. */
        public boolean usesCertificate() {
            return tls.clientCertificate().isPresent();
        }

        /** Returns the role with which this node connects for the purpose of the given one. */
        public String usernameFor(InternalRole role) {
            return usesCertificate() ? role.roleName() : username;
        }

        /** Returns the password for {@link #usernameFor}, which is empty with a certificate. */
        public String peerPassword() {
            return usesCertificate() ? "" : password();
        }

        /** Returns the server parameters that the certificate needs, which take precedence over all others. */
        public Map<String, String> tlsParameters() {
            return certificates.map(CertificateSettings::parameters).orElse(Map.of());
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "Credentials[username=" + username + "]";
        }
    }

    /**
     * Timeouts of server operations.
     *
     * @param call for one SQL query
     * @param start until a started server accepts queries, including recovery
     * @param stop after which a fast shutdown becomes an immediate one
     * @param stream until a standby streams from its upstream
     * @param copy for copying all data
     * @param promote until a promoted standby accepts writes
     */
    public record Timeouts(
            Duration call, Duration start, Duration stop, Duration stream, Duration copy, Duration promote) {}

    public Path configurationDirectory() {
        return configuration.orElse(data);
    }

    /** Returns the arguments with which {@code postgres} finds a configuration outside the data directory. */
    public List<String> configFileArguments() {
        return configuration
                .map(directory -> List.of("-c", "config_file=" + directory.resolve("postgresql.conf")))
                .orElse(List.of());
    }

    /** Returns the directory of the archiving scripts, which the user of PostgreSQL can read. */
    public Path backupDirectory() {
        return data.resolveSibling(data.getFileName() + ".backup");
    }

    /** Returns the command that reads the cluster's backup repository if it has one, or else the configured command. */
    public Optional<String> effectiveRestoreCommand() {
        Path script = backupDirectory().resolve("restore");
        return Files.notExists(script) ? restoreCommand : Optional.of(restoreCommandOf(script));
    }

    /**
     * Returns a restore command for each place to which the node archives; empty if it has none.
     *
     * @throws IOException if the list of repositories exists but cannot be read
     */
    public List<String> restoreCommands() throws IOException {
        List<String> ids = repositoryIds();
        return ids.isEmpty()
                ? effectiveRestoreCommand().stream().toList()
                : ids.stream()
                        .map(id -> restoreCommandOf(backupDirectory().resolve("restore-" + id)))
                        .toList();
    }

    /**
     * Returns the suffixes of the scripts of the backup repositories in use, in order.
     *
     * @throws IOException if the list of repositories exists but cannot be read
     */
    public List<String> repositoryIds() throws IOException {
        try {
            return Files.readAllLines(backupDirectory().resolve("repositories"));
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /**
     * Returns whether segments can reach a backup repository out of order. All nodes have the same setting.
     *
     * @throws IOException if the list of repositories or an archiving script exists but cannot be read
     */
    public boolean archivesAsynchronously() throws IOException {
        for (String id : repositoryIds()) {
            Path script = backupDirectory().resolve("archive-" + id);
            if (!Files.notExists(script) && Files.readString(script).contains("--archive-async")) {
                return true;
            }
        }
        return false;
    }

    private static String restoreCommandOf(Path script) {
        return "sh " + Shell.quote(script.toString().replace("%", "%%")) + " %f \"%p\"";
    }
}
