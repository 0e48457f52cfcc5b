package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.config.SettingOverrides;
import dev.holdfast.agent.postgres.wal.SlotWalLimit;
import dev.holdfast.model.network.Endpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives the settings that the agent manages, writes them, and makes the running server load them. */
public final class ServerConfiguration {

    private final LocalServer local;
    private final Postmaster postmaster;

    private volatile Optional<WrittenSettings> lastWritten = Optional.empty();
    private volatile Optional<String> slotWalLimit = Optional.empty();

    /** The settings that were last written to disk. */
    private record WrittenSettings(ManagedSettings settings, boolean clientsBlocked) {}

    ServerConfiguration(LocalServer local, Postmaster postmaster) {
        this.local = local;
        this.postmaster = postmaster;
    }

    /** Returns whether this agent process has written the settings. */
    boolean hasWritten() {
        return lastWritten.isPresent();
    }

    void rewriteParameters() throws PostgresException {
        WrittenSettings written = lastWritten.orElseThrow();
        configure(written.settings().withParameters(effectiveParameters()), written.clientsBlocked());
    }

    /** Returns the value of {@code synchronous_standby_names} that this agent process wrote last, if any. */
    public Optional<String> lastWrittenStandbyNames() {
        return lastWritten.flatMap(written -> written.settings().standbyNames());
    }

    /**
     * Writes the settings. If the server is running, waits until they are in effect for new sessions.
     *
     * @throws PostgresException if the settings cannot be written, the server cannot be queried or accepts no new
     *     connections, or an override or a configuration error keeps them from taking effect. Written files are not
     *     reverted
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public void apply(ManagedSettings desired, boolean clientsBlocked) throws PostgresException, InterruptedException {
        if (!postmaster.isRunning()) {
            configure(desired, clientsBlocked);
            return;
        }
        boolean inEffect;
        try (Connection connection =
                local.sqlClient().borrowConnection(local.timeouts().call())) {
            Optional<String> before = PostgresClient.queryValue(connection, PostgresClient.CONF_LOAD_TIME);
            configure(desired, clientsBlocked);
            PostgresClient.queryValue(connection, "SELECT pg_reload_conf()");
            inEffect = local.poller()
                    .pollUntil(local.timeouts().call(), () -> isInEffectAfterReload(before, desired, connection));
        } catch (SQLException e) {
            throw new PostgresException("Cannot reload the PostgreSQL configuration: " + e.getMessage(), e);
        }
        // The postmaster has loaded the settings before it signals a session, and loads pg_hba.conf before it accepts
        // the next connection.
        local.ping(local.timeouts().call());
        if (!inEffect) {
            throw new PostgresException("primary_conninfo or synchronous_standby_names is overridden after "
                    + ManagedSettings.FILE + " is included, or the configuration has an error; see pg_file_settings");
        }
    }

    /**
     * Writes the settings and signals the server to load them, which needs no session. Does not wait for the reload.
     *
     * @return false if the server is not running, or cannot handle the signal yet
     * @throws PostgresException if the settings cannot be written, or the signal cannot be sent
     */
    public boolean applyBySignal(ManagedSettings desired, boolean clientsBlocked) throws PostgresException {
        configure(desired, clientsBlocked);
        return postmaster.reload();
    }

    /**
     * Makes the server load its certificate and {@code pg_hba.conf} again. If an earlier agent process wrote the
     * settings, they are first written again with the same role, because the agent's credentials may have changed.
     *
     * @param upstream the assigned upstream, which is used only if the standby is already connected to one
     * @return false if the server is not running, or cannot handle the signal yet
     * @throws PostgresException if the signal cannot be sent, or as {@link #apply} does
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public boolean reloadAccess(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        if (lastWritten.isPresent()) {
            return postmaster.reload();
        }
        ServerObservation observed = local.observe();
        String names = observed.synchronousStandbyNames();
        apply(
                observed.inRecovery()
                        ? standbySettings(upstream.filter(
                                        _ -> !observed.primaryConninfo().isEmpty()))
                                .withStandbyNames(names)
                        : primarySettings(Optional.of(names)),
                local.dataDirectory().areClientsBlocked());
        return true;
    }

    private static boolean isInEffectAfterReload(
            Optional<String> before, ManagedSettings desired, Connection connection) throws PostgresException {
        try {
            return hasReloadedSince(before, connection) && isInEffect(desired, ObservationQuery.observe(connection));
        } catch (SQLException e) {
            throw new PostgresException("Cannot query PostgreSQL after the reload: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether the server has reloaded since {@link PostgresClient#CONF_LOAD_TIME} returned that value.
     *
     * @throws PostgresException if the query on the connection fails
     */
    public static boolean hasReloadedSince(Optional<String> before, Connection connection) throws PostgresException {
        try {
            return !PostgresClient.queryValue(connection, PostgresClient.CONF_LOAD_TIME)
                    .equals(before);
        } catch (SQLException e) {
            throw new PostgresException("Cannot query PostgreSQL after the reload: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether the settings are both on disk and in effect.
     *
     * @throws PostgresException if the file with the managed settings exists but cannot be read
     */
    public boolean isApplied(ManagedSettings desired, ServerObservation observed) throws PostgresException {
        return isInEffect(desired, observed) && local.dataDirectory().hasSettings(desired);
    }

    private static boolean isInEffect(ManagedSettings desired, ServerObservation observed) {
        return observed.primaryConninfo().equals(desired.primaryConninfo())
                && desired.standbyNames()
                        .filter(names -> !names.equals(observed.synchronousStandbyNames()))
                        .isEmpty();
    }

    /**
     * Writes the settings, and removes what overrides them. Does not reload the server.
     *
     * @throws PostgresException if a configuration file cannot be read or written; other files may already be new
     */
    public void configure(ManagedSettings desired, boolean clientsBlocked) throws PostgresException {
        configure(local.dataDirectory(), desired, clientsBlocked);
    }

    /**
     * Like {@link #configure(ManagedSettings, boolean)}, for any directory, such as a staging copy.
     *
     * @throws PostgresException if a configuration file cannot be read or written; other files may already be new
     */
    public void configure(DataDirectory directory, ManagedSettings desired, boolean clientsBlocked)
            throws PostgresException {
        lastWritten = Optional.of(new WrittenSettings(desired, clientsBlocked));
        directory.configure(
                desired, local.settings().credentials(), local.settings().network(), clientsBlocked);
        removeOverrides(directory);
    }

    /**
     * Removes what overrides the agent's settings on disk, and records it as drift. Does not reload the server.
     *
     * @throws PostgresException if the configuration cannot be read, or {@code postgresql.auto.conf} cannot be replaced
     */
    public void removeOverrides(DataDirectory directory) throws PostgresException {
        SettingOverrides overrides = new SettingOverrides(directory);
        List<String> names = overrides.find();
        if (!names.isEmpty()) {
            local.driftLog()
                    .record(
                            SettingOverrides.FILE + " overrode " + String.join(", ", names)
                                    + ", which Holdfast manages. The agent removes such entries",
                            names.contains(SettingOverrides.SYNCHRONOUS_STANDBY_NAMES)
                                    && !directory.hasStandbySignal());
            overrides.remove(names);
        }
    }

    /**
     * Returns the managed settings of a primary.
     *
     * @param synchronous the value of {@code synchronous_standby_names}; empty keeps the user's value
     * @throws PostgresException if the declared parameters, the size of the disk or the replication slots cannot be
     *     read
     */
    public ManagedSettings primarySettings(Optional<String> synchronous) throws PostgresException {
        Map<String, String> effective = effectiveParameters();
        if (synchronous.equals(Optional.of("")) && ManagedSettings.synchronizesSlots(effective)) {
            effective.putIfAbsent(
                    ManagedSettings.STANDBY_SLOTS, local.asyncStandbySlots().setting());
        }
        return new ManagedSettings(
                local.settings().network().listenAddresses(), effective, Optional.empty(), synchronous);
    }

    private Map<String, String> effectiveParameters() throws PostgresException {
        if (slotWalLimit.isEmpty()) {
            slotWalLimit =
                    Optional.of(SlotWalLimit.computeLimit(local.settings().data()));
        }
        Map<String, String> effective = new HashMap<>(local.parameters().effectiveParameters());
        effective.putIfAbsent(SlotWalLimit.SETTING, slotWalLimit.get());
        effective.putAll(local.settings().credentials().tlsParameters());
        return effective;
    }

    /**
     * Returns the managed settings of a standby, with a quorum that nothing satisfies if it becomes a primary.
     *
     * @throws PostgresException if the declared parameters or the size of the disk cannot be read
     */
    public ManagedSettings standbySettings(Optional<Endpoint> upstream) throws PostgresException {
        return new ManagedSettings(
                local.settings().network().listenAddresses(),
                effectiveParameters(),
                upstream.map(from -> new ManagedSettings.UpstreamConnection(
                        from,
                        local.settings().node(),
                        local.settings().credentials().usernameFor(InternalRole.REPLICATION),
                        local.settings().credentials().peerPassword(),
                        local.settings().credentials().tls())),
                Optional.of(ManagedSettings.UNSATISFIABLE_QUORUM));
    }
}
