package dev.holdfast.agent.config;

import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.SuperuserPassword;
import dev.holdfast.agent.supervision.SupervisorTimings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.ServerParameters;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of the agent of a PostgreSQL node: its identity, how it runs PostgreSQL, and its timeouts.
 *
 * @param cluster the ID of the node's cluster
 * @param node the ID of the node, which is also its {@code application_name}
 * @param stateDirectory the directory for a PostgreSQL agent's state and the server's output; must be on persistent
 *     storage and outside the data directory
 * @param stopWithAgent whether PostgreSQL is stopped when the agent shuts down; otherwise it keeps running. In async
 *     durability, the watchdog still stops a primary whose lease expires
 * @param commandWait how long a command request blocks before the agent responds that it is in progress. Keep it below
 *     {@code holdfast.failover.response-timeout}
 * @param interval the interval between checks of the server. A server exit is detected immediately. A value above
 *     {@code holdfast.failover.poll-interval} saves nothing, because each report then needs its own check
 * @param retryInterval the delay between attempts to start a standby or to archive leftover WAL
 * @param freezeTolerance the longest process pause or clock jump after which a primary need not verify its role
 * @param confirmationTimeout how long after a pause an unverified primary keeps serving before clients are disconnected
 *     and blocked; at most {@code isolation-timeout}
 * @param isolationTimeout how long a primary may run without contact with the control plane or enough synchronous
 *     standbys. Does not apply if commits wait for no standby
 * @param writeTimeout how long storage may complete no write before the node is reported as unable to commit
 * @param replacedDataRetention how long data is retained after a rewind or clone has replaced it; always at least until
 *     the node streams again and the data's WAL is archived
 * @param replacedDataCopies maximum number of retained data directories, and separately of directories with saved WAL
 */
@ConfigurationProperties("holdfast.agent")
@Validated
public record AgentSettings(
        @NotNull(message = "must be set; for a host agent, set holdfast.agent.host instead")
        ClusterId cluster,

        @NotNull NodeId node,
        @DefaultValue("data/agent") @NotNull Path stateDirectory,
        @DefaultValue("false") boolean stopWithAgent,

        @DefaultValue("1s") @NotNull @DurationMin(millis = 1) @DurationMax(minutes = 1)
        Duration commandWait,

        @DefaultValue("250ms") @NotNull @DurationMin(millis = 20) @DurationMax(seconds = 10)
        Duration interval,

        @DefaultValue("5s") @NotNull @DurationMin(millis = 100) @DurationMax(minutes = 10)
        Duration retryInterval,

        @DefaultValue("1s") @NotNull @DurationMin(millis = 100) @DurationMax(minutes = 1)
        Duration freezeTolerance,

        @DefaultValue("2s") @NotNull @DurationMin(millis = 100) @DurationMax(minutes = 1)
        Duration confirmationTimeout,

        @DefaultValue("10s") @NotNull @DurationMin(seconds = 1) @DurationMax(hours = 1)
        Duration isolationTimeout,

        @DefaultValue("10s") @NotNull @DurationMin(seconds = 2) @DurationMax(days = 1)
        Duration writeTimeout,

        @DefaultValue("1d") @NotNull @DurationMin(seconds = 0) @DurationMax(days = 365)
        Duration replacedDataRetention,

        @DefaultValue("2") @Min(1) @Max(100) int replacedDataCopies,
        @NotNull @Valid Postgres postgres) {

    /** A trailing backslash would continue the record on the next line. */
    static final String HBA_RECORD = "(local|host\\w*[ \\t]+\\S+)([ \\t]+\\S+){3,}(?<!\\\\)";

    static final String HBA_RULE = "must be one pg_hba.conf record, such as \"host all all 10.0.0.0/8 scram-sha-256\"";

    /** In {@code pg_ident.conf}, a leading slash starts a regular expression. */
    private static final String COMMON_NAME = "[^/\"\\r\\n][^\"\\r\\n]*";

    private static final String COMMON_NAME_RULE = "must be a common name without quotation marks or a leading slash";

    public AgentSettings {
        if (confirmationTimeout.compareTo(isolationTimeout) > 0) {
            throw new IllegalArgumentException("holdfast.agent.confirmation-timeout (" + confirmationTimeout
                    + ") must not be longer than holdfast.agent.isolation-timeout (" + isolationTimeout + ")");
        }
        if (postgres != null
                && stateDirectory
                        .toAbsolutePath()
                        .normalize()
                        .startsWith(postgres.dataDirectory().toAbsolutePath().normalize())) {
            throw new IllegalArgumentException("holdfast.agent.state-directory must not be inside the data directory,"
                    + " which is replaced when the node is cloned (got " + stateDirectory + ")");
        }
    }

    /**
     * Settings of the PostgreSQL server.
     *
     * @param dataDirectory the data directory, which is created or adopted. It may be a symbolic link but not a mount
     *     point, because a clone replaces it by renaming
     * @param configurationDirectory the directory of {@code postgresql.conf} and {@code pg_hba.conf}, which must exist
     *     even before a clone; empty for the data directory
     * @param binDir the directory of {@code postgres} and {@code initdb}; empty for the newest installed version.
     *     Without {@code pg_basebackup} and {@code pg_rewind}, standbys are cloned over SQL and never rewound
     * @param runAs the user that runs PostgreSQL if the agent is root; empty for the owner of the data directory or its
     *     parent. Root-owned data runs in a user namespace
     * @param port the port of the server
     * @param listenAddresses the value of {@code listen_addresses}; must include 127.0.0.1
     * @param replicationNetworks networks of the other agents and standbys, in {@code pg_hba.conf} syntax
     * @param hba {@code pg_hba.conf} records for clients, which precede those that the file already has. A change takes
     *     effect when the agent next starts PostgreSQL or changes its role
     * @param username a superuser, the same on all nodes; must already exist in an adopted cluster
     * @param password the password of the superuser; required unless {@code password-file} is set
     * @param passwordFile path of a file whose first line is that password. If nodes log in with certificates, the
     *     primary applies a change of the file within seconds; otherwise it is read only at startup
     * @param superuserAccess whether the superuser may log in from {@code replication-networks}, which can include the
     *     gateways. {@code false} leaves it only the loopback address, and requires that nodes log in with certificates
     * @param sslMode the libpq SSL mode of connections to other nodes: {@code disable}, {@code prefer},
     *     {@code require}, {@code verify-ca} or {@code verify-full}. The last three also write {@code hostssl} records
     * @param sslRootCert path of the CA certificates for {@code verify-ca} and {@code verify-full}, readable by the
     *     agent and by PostgreSQL. With {@code ssl-cert}, they also verify client certificates
     * @param sslCert path of the node's PEM certificate, for server and client authentication. The agent enables TLS
     *     with it, reloads it when it changes, and creates the {@code holdfast_*} roles. With {@code verify-ca} or
     *     {@code verify-full}, nodes log in with certificates instead of the password
     * @param sslKey path of the unencrypted PEM private key of {@code ssl-cert}
     * @param parameters additional PostgreSQL parameters that the agent writes to the configuration
     * @param archiveCommand {@code archive_command} of the current primary; empty leaves archiving to the user
     * @param restoreCommand {@code restore_command} for standbys and rewinds, and for finding archive gaps after a
     *     failover
     * @param callTimeout timeout for one SQL query, or for a setting to take effect
     * @param startTimeout timeout for a started server to accept queries, including recovery
     * @param stopTimeout time after which a fast shutdown becomes an immediate one; keep it below the cluster's
     *     {@code timing.fence}, or a switchover may be aborted while its primary stops
     * @param streamTimeout timeout for a standby to start streaming, or for a restarted primary's standbys to catch up
     * @param copyTimeout timeout for a clone or rewind
     * @param promoteTimeout timeout for a promoted standby to accept writes
     */
    public record Postgres(
            @NotNull Path dataDirectory,
            Optional<String> configurationDirectory,
            Optional<String> binDir,
            Optional<String> runAs,
            @DefaultValue("5432") @Min(1) @Max(65_535) int port,
            @DefaultValue("*") @NotNull String listenAddresses,
            @DefaultValue("samenet") @NotEmpty List<@NotBlank String> replicationNetworks,
            @DefaultValue List<@Pattern(regexp = HBA_RECORD, message = HBA_RULE) String> hba,
            @DefaultValue("holdfast") @NotBlank String username,
            Optional<String> password,
            Optional<@Size(min = 1) String> passwordFile,
            @DefaultValue("true") boolean superuserAccess,

            @DefaultValue("prefer")
            @NotNull
            @Pattern(
                    regexp = "disable|prefer|require|verify-ca|verify-full",
                    message = "must be disable, prefer, require, verify-ca or verify-full")
            String sslMode,

            Optional<@Size(min = 1) String> sslRootCert,
            Optional<@Size(min = 1) String> sslCert,
            Optional<@Size(min = 1) String> sslKey,
            @DefaultValue @NotNull @Valid CommonNames commonNames,
            @DefaultValue Map<String, String> parameters,
            Optional<@Size(min = 1) String> archiveCommand,
            Optional<@Size(min = 1) String> restoreCommand,

            @DefaultValue("3s") @NotNull @DurationMin(seconds = 1) @DurationMax(minutes = 1)
            Duration callTimeout,

            @DefaultValue("5m") @NotNull @DurationMin(seconds = 1) @DurationMax(days = 1)
            Duration startTimeout,

            @DefaultValue("5s") @NotNull @DurationMin(millis = 1) @DurationMax(hours = 1)
            Duration stopTimeout,

            @DefaultValue("30s") @NotNull @DurationMin(seconds = 1) @DurationMax(days = 1)
            Duration streamTimeout,

            @DefaultValue("1d") @NotNull @DurationMin(seconds = 1) @DurationMax(days = 30)
            Duration copyTimeout,

            @DefaultValue("30s") @NotNull @DurationMin(seconds = 1) @DurationMax(hours = 1)
            Duration promoteTimeout) {

        public Postgres {
            if (password.filter(text -> !text.isBlank()).isPresent() == passwordFile.isPresent()) {
                throw new IllegalArgumentException(
                        "exactly one of holdfast.agent.postgres.password and password-file must be set");
            }
            if (sslCert.isPresent() != sslKey.isPresent()
                    || (sslCert.isPresent()
                            && (sslRootCert.isEmpty() || commonNames.nodes().isEmpty()))) {
                throw new IllegalArgumentException("holdfast.agent.postgres.ssl-cert and ssl-key must be set together,"
                        + " and require ssl-root-cert and common-names.nodes");
            }
            if (!superuserAccess && (sslCert.isEmpty() || !sslMode.startsWith("verify-"))) {
                throw new IllegalArgumentException("holdfast.agent.postgres.superuser-access must be true while nodes"
                        + " log in with the password; set ssl-cert, and ssl-mode to verify-full (got " + sslMode + ")");
            }
        }

        private EngineSettings.Credentials credentials(Path data) throws PostgresException {
            Optional<Path> authorities = sslRootCert.map(Path::of).map(Path::toAbsolutePath);
            Optional<CertificateSettings> certificates = sslCert.map(certificate -> new CertificateSettings(
                    Path.of(certificate).toAbsolutePath(),
                    Path.of(sslKey.orElseThrow()).toAbsolutePath(),
                    authorities.orElseThrow(),
                    data.resolveSibling(data.getFileName() + ".tls"),
                    Map.of(
                            InternalRole.AGENT, commonNames.nodes(),
                            InternalRole.REPLICATION, commonNames.nodes(),
                            InternalRole.MONITOR, commonNames.monitor(),
                            InternalRole.STORE, commonNames.store())));
            Optional<Path> trusted =
                    certificates.map(CertificateSettings::authoritiesCopy).or(() -> authorities);
            ReplicationTls tls = certificates.isPresent() && sslMode.startsWith("verify-")
                    ? certificates.get().clientTls(sslMode)
                    : new ReplicationTls(sslMode, trusted.map(Path::toString));
            return new EngineSettings.Credentials(
                    username,
                    passwordFile.isPresent()
                            ? SuperuserPassword.fromFile(Path.of(passwordFile.get()))
                            : SuperuserPassword.of(password.orElseThrow()),
                    tls,
                    certificates,
                    superuserAccess);
        }

        private Map<String, String> allParameters(ClusterId cluster) {
            Map<String, String> all = new HashMap<>(parameters);
            if (!commonNames.monitor().isEmpty()) {
                all.put(ServerParameters.CLUSTER, cluster.value());
            }
            archiveCommand.ifPresent(command -> {
                all.putIfAbsent("archive_mode", "on");
                all.put("archive_command", command);
            });
            return all;
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "Postgres[dataDirectory=" + dataDirectory + ", port=" + port + "]";
        }
    }

    /**
     * The common names of the client certificates that may log in as Holdfast's roles. Used with {@code ssl-cert}.
     *
     * @param nodes the common names of the cluster's nodes, including this one, for {@code holdfast_replication} and
     *     the superuser {@code holdfast_agent}
     * @param monitor the common names of the observers, for {@code holdfast_monitor}; empty creates no such role
     * @param store the common names of the control services, for {@code holdfast_store}. Set it only in the store's
     *     cluster, because that role gets the tables of the schema {@code public} in the database {@code postgres}
     */
    public record CommonNames(
            @DefaultValue List<@Pattern(regexp = COMMON_NAME, message = COMMON_NAME_RULE) String> nodes,
            @DefaultValue List<@Pattern(regexp = COMMON_NAME, message = COMMON_NAME_RULE) String> monitor,
            @DefaultValue List<@Pattern(regexp = COMMON_NAME, message = COMMON_NAME_RULE) String> store) {}

    EngineSettings engineSettings() throws PostgresException {
        Path data = linkTarget(postgres.dataDirectory().toAbsolutePath().normalize());
        return new EngineSettings(
                node,
                data,
                postgres.configurationDirectory().map(Path::of).map(Path::toAbsolutePath),
                postgres.binDir().map(Path::of),
                postgres.runAs(),
                stateDirectory.toAbsolutePath().resolve("postgres.log"),
                new EngineSettings.Network(
                        postgres.port(), postgres.listenAddresses(), postgres.replicationNetworks(), postgres.hba()),
                postgres.credentials(data),
                postgres.allParameters(cluster),
                postgres.restoreCommand(),
                new EngineSettings.Timeouts(
                        postgres.callTimeout(),
                        postgres.startTimeout(),
                        postgres.stopTimeout(),
                        postgres.streamTimeout(),
                        postgres.copyTimeout(),
                        postgres.promoteTimeout()));
    }

    SupervisorTimings timings() {
        return new SupervisorTimings(retryInterval, isolationTimeout, confirmationTimeout);
    }

    /**
     * Follows a data directory that is a symbolic link, so that a clone replaces the target and stays on its file system.
     * The target may be missing, after a crash between the two renames of a replacement.
     */
    private static Path linkTarget(Path directory) {
        if (!Files.isSymbolicLink(directory)) {
            return directory;
        }
        try {
            return Files.exists(directory)
                    ? directory.toRealPath()
                    : directory.resolveSibling(Files.readSymbolicLink(directory));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot resolve holdfast.agent.postgres.data-directory " + directory, e);
        }
    }
}
