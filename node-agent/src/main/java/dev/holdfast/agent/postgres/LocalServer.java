package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.topology.Endpoint;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node's own server: its process, its settings, and what it says of itself. */
final class LocalServer {

    private static final int LOG_LINES = 5;

    /** An archive that is well takes one in less. The server serves meanwhile. */
    private static final Duration ONE_FILE = Duration.ofSeconds(3);

    private static final String DUPLICATE_OBJECT = "42710";

    private final EngineSettings settings;
    private final Programs programs;
    private final Patience patience;
    private final DriftLog drift;
    private final DataDirectory data;
    private final LogDirectory log;
    private final Postmaster postmaster;
    private final Endpoint address;
    private final Server server;
    private final Doorbell door;
    private final DeclaredParameters parameters;
    private final UnusableDataMarker unusableData;
    private volatile String endKnownIn = "";
    private volatile Optional<Configured> configured = Optional.empty();
    private volatile Optional<String> slotLog = Optional.empty();

    /** What was last written for the server to start with. */
    private record Configured(OwnedSettings settings, boolean closed) {}

    /** @param onExit told, on some thread, of the end of the server */
    LocalServer(EngineSettings settings, Programs programs, Patience patience, DriftLog drift, Runnable onExit) {
        this.settings = settings;
        this.programs = programs;
        this.patience = patience;
        this.drift = drift;
        this.data = new DataDirectory(settings.data(), settings.configurationFolder());
        this.log = new LogDirectory(settings.data());
        this.postmaster = new Postmaster(settings, patience, onExit);
        this.parameters = new DeclaredParameters(settings);
        this.address = new Endpoint("127.0.0.1", settings.network().port());
        this.unusableData = new UnusableDataMarker(settings);
        // The certificate need not be valid for the loopback address.
        this.server = new Server(
                        address, settings.access().username(), settings.access().password(), ReplicationTls.DEFAULT)
                .keepingSessions();
        this.door = new Doorbell(address, patience::now);
    }

    EngineSettings settings() {
        return settings;
    }

    EngineSettings.Limits limits() {
        return settings.limits();
    }

    Patience patience() {
        return patience;
    }

    DriftLog drift() {
        return drift;
    }

    DataDirectory data() {
        return data;
    }

    UnusableDataMarker unusableData() {
        return unusableData;
    }

    LogDirectory log() {
        return log;
    }

    /** For what is asked over SQL. */
    Server sql() {
        return server;
    }

    /** Another node's server, by the same role. */
    Server at(Endpoint address) {
        return new Server(
                address,
                settings.access().username(),
                settings.access().password(),
                settings.access().tls());
    }

    boolean isRunning() {
        return postmaster.isRunning();
    }

    boolean isStopping() {
        return postmaster.isStopping();
    }

    boolean isReady() {
        return postmaster.isReady();
    }

    /** Whether any process works in the data directory, also one that has outlived the first. */
    boolean hasProcesses() {
        return postmaster.isRunning() || !ServerFamily.in(settings.data()).isEmpty();
    }

    void start() throws PostgresException, InterruptedException {
        if (unusableData.isSet()) {
            throw new PostgresException(
                    "The data directory is unusable, because a rewind or clone was interrupted. The node must be cloned");
        }
        if (data.majorVersion() != programs.majorVersion()) {
            throw new PostgresException("the data are of PostgreSQL " + data.majorVersion() + ", and the programs of "
                    + programs.majorVersion());
        }
        try {
            postmaster.start(programs);
            awaitObservation();
        } catch (PostgresException e) {
            startAsProven(e);
        }
        parameters.prove();
    }

    /** With the parameters that it was last started with, when others are wanted and it ended with them. */
    private void startAsProven(PostgresException failure) throws PostgresException, InterruptedException {
        DeclaredParameters.Kept before = parameters.kept();
        if (before.holdsWhatWasProven() || postmaster.isRunning() || configured.isEmpty()) {
            throw failure;
        }
        parameters.goBack(String.valueOf(failure.getMessage()));
        configure(
                configured.get().settings().with(effectiveParameters()),
                configured.get().closed());
        try {
            postmaster.start(programs);
            awaitObservation();
        } catch (PostgresException e) {
            // They were not to blame.
            parameters.save(before);
            configure(
                    configured.get().settings().with(effectiveParameters()),
                    configured.get().closed());
            failure.addSuppressed(e);
            throw failure;
        }
    }

    DeclaredParameters parameters() {
        return parameters;
    }

    /** Stops the server in good order. */
    void stop() throws PostgresException, InterruptedException {
        awaitArchiver();
        stop(Postmaster.Manner.FAST);
    }

    /** Stops a server whose archiver was waited for, or needn't be. */
    void stop(Postmaster.Manner manner) throws PostgresException, InterruptedException {
        postmaster.stop(manner);
    }

    /** Has the archiver begin no other file, and waits a little until it is done with the one that it is at. */
    void awaitArchiver() throws PostgresException, InterruptedException {
        postmaster.restArchiver(ONE_FILE);
    }

    /** Has the archiver begin no other file, so that it is done when the server is stopped soon. */
    void restArchiver() throws PostgresException, InterruptedException {
        postmaster.restArchiver(Duration.ZERO);
    }

    /** Ends a server that was told to stop and hasn't ended: by an order that was called off, or by somebody else. */
    void endIfStopping() throws PostgresException, InterruptedException {
        if (postmaster.isStopping()) {
            postmaster.stop(Postmaster.Manner.FAST);
        }
    }

    void endAtOnce() throws PostgresException, InterruptedException {
        postmaster.endAtOnce();
    }

    /** Throws when nobody gets in any more, however well the sessions are that stand already. */
    void requireOpenDoor(Duration limit) throws PostgresException {
        door.ring(limit);
    }

    /** The same, as it was a moment ago if it was well then. */
    void requireDoorOpenLately(Duration limit) throws PostgresException {
        door.ringAgain(limit);
    }

    Observation observe() throws PostgresException {
        return observe(limits().call());
    }

    Observation observe(Duration limit) throws PostgresException {
        return located(server.observe(limit));
    }

    /**
     * With the timeline on which a standby's log ends, which the server itself tells only while it receives; and knowing the
     * end once it was known in this run of the server: it shows that it waits for more only from time to time.
     */
    Observation located(Observation seen) throws PostgresException {
        if (!seen.inRecovery() || seen.flushed().isEmpty()) {
            return seen;
        }
        if (seen.endKnown()) {
            endKnownIn = seen.startedAt();
        }
        Lsn end = seen.flushed().get();
        long timeline = log.timelineAt(end, seen.segmentSize()).orElse(seen.timeline());
        return seen.with(timeline, endKnownIn.equals(seen.startedAt()));
    }

    /** Writes something into the log, for which no commit waits, and returns where it ends. */
    Lsn markLog() throws PostgresException {
        return server.ask(limits().call(), "SELECT pg_logical_emit_message(false, 'holdfast', '')")
                .map(Lsn::parse)
                .orElseThrow(() -> new PostgresException("PostgreSQL wrote nothing"));
    }

    /** Waits until the server answers; one that ends meanwhile, or has been told to, is a failure at once. */
    Observation awaitObservation() throws PostgresException, InterruptedException {
        List<PostgresException> failures = new ArrayList<>();
        return patience.find(limits().start(), () -> {
                    if (!postmaster.isRunning()) {
                        throw new PostgresException("PostgreSQL ended while it started; " + settings.log()
                                + " ends with: " + new ServerLog(settings.log()).tail(LOG_LINES));
                    }
                    if (postmaster.isStopping()) {
                        throw new PostgresException("PostgreSQL is being stopped");
                    }
                    try {
                        return Optional.of(observe());
                    } catch (PostgresException e) {
                        failures.clear(); // Only the last one tells anything.
                        failures.add(e);
                        return Optional.empty();
                    }
                })
                .orElseThrow(() -> new PostgresException("PostgreSQL doesn't answer", failures.getLast()));
    }

    /** Writes the settings and, when the server runs, waits until they are in force in all new sessions. */
    void apply(OwnedSettings wanted, boolean closed) throws PostgresException, InterruptedException {
        if (!postmaster.isRunning()) {
            configure(wanted, closed);
            return;
        }
        boolean inForce;
        try (Connection connection = server.session(limits().call())) {
            Optional<String> before = Server.ask(connection, Server.LOADED);
            configure(wanted, closed);
            Server.ask(connection, "SELECT pg_reload_conf()");
            inForce = patience.until(limits().call(), () -> isInForceSince(before, wanted, connection));
        } catch (SQLException e) {
            throw new PostgresException("PostgreSQL can't be told to read its settings: " + e.getMessage(), e);
        }
        // The first process has read them when it tells a session to, and reads the entries for clients before it takes
        // the next one.
        requireOpenDoor(limits().call());
        if (!inForce) {
            throw new PostgresException("primary_conninfo or synchronous_standby_names is overridden after "
                    + OwnedSettings.FILE + " is included, or the configuration has an error; see pg_file_settings");
        }
    }

    private static boolean isInForceSince(Optional<String> before, OwnedSettings wanted, Connection connection)
            throws PostgresException {
        try {
            return hasLoadedSince(before, connection) && isInForce(wanted, Server.observe(connection));
        } catch (SQLException e) {
            throw new PostgresException("PostgreSQL at its new settings: " + e.getMessage(), e);
        }
    }

    /** Whether the server has read its files since {@link Server#LOADED} was asked before. */
    static boolean hasLoadedSince(Optional<String> before, Connection connection) throws PostgresException {
        try {
            return !Server.ask(connection, Server.LOADED).equals(before);
        } catch (SQLException e) {
            throw new PostgresException("PostgreSQL at its new settings: " + e.getMessage(), e);
        }
    }

    /** Whether the settings are both on disk and in force. */
    boolean isApplied(OwnedSettings wanted, Observation seen) throws PostgresException {
        return isInForce(wanted, seen) && data.hasSettings(wanted);
    }

    private static boolean isInForce(OwnedSettings wanted, Observation seen) {
        return seen.primaryConnection().equals(wanted.primaryConnection())
                && wanted.synchronous()
                        .filter(names -> !names.equals(seen.synchronousStandbyNames()))
                        .isEmpty();
    }

    void configure(OwnedSettings wanted, boolean closed) throws PostgresException {
        configure(data, wanted, closed);
    }

    void configure(DataDirectory directory, OwnedSettings wanted, boolean closed) throws PostgresException {
        configured = Optional.of(new Configured(wanted, closed));
        directory.configure(wanted, settings.access(), settings.network(), closed);
        removeOverrides(directory);
    }

    /** Removes what overrides the agent's settings on disk, and records it as drift. Does not reload the server. */
    void removeOverrides(DataDirectory directory) throws PostgresException {
        SettingOverrides overrides = new SettingOverrides(directory);
        List<String> names = overrides.find();
        if (!names.isEmpty()) {
            drift.record(
                    SettingOverrides.FILE + " overrode " + String.join(", ", names)
                            + ", which Holdfast manages. The agent removes such entries",
                    names.contains(SettingOverrides.SYNCHRONOUS_STANDBY_NAMES) && !directory.hasStandbySignal());
            overrides.remove(names);
        }
    }

    /** @param synchronous value of {@code synchronous_standby_names}; empty leaves the user's */
    OwnedSettings asPrimary(Optional<String> synchronous) throws PostgresException {
        return new OwnedSettings(
                settings.network().listenAddresses(), effectiveParameters(), Optional.empty(), synchronous);
    }

    private Map<String, String> effectiveParameters() throws PostgresException {
        if (slotLog.isEmpty()) {
            slotLog = Optional.of(SlotLog.limit(settings.data()));
        }
        Map<String, String> effective = new HashMap<>(parameters.effective());
        effective.putIfAbsent(SlotLog.SETTING, slotLog.get());
        return effective;
    }

    OwnedSettings asStandby(Optional<Endpoint> upstream) throws PostgresException {
        return new OwnedSettings(
                settings.network().listenAddresses(),
                effectiveParameters(),
                upstream.map(from -> new OwnedSettings.Receiving(
                        from,
                        settings.node(),
                        settings.access().username(),
                        settings.access().password(),
                        settings.access().tls())),
                Optional.of(OwnedSettings.NOBODY));
    }

    /** Makes the slot of a standby, unless it is there; one whose log is lost is made anew. Others may do the same at once. */
    void makeSlot(Server at, String slot) throws PostgresException {
        at.with(limits().call(), connection -> {
            Server.ask(
                    connection,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND NOT active AND wal_status = 'lost'",
                    slot);
            try {
                return Server.ask(
                        connection,
                        "SELECT pg_create_physical_replication_slot(?::name, true)"
                                + " WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ?)",
                        slot,
                        slot);
            } catch (SQLException e) {
                if (DUPLICATE_OBJECT.equals(e.getSQLState())) {
                    return Optional.empty(); // The standby was quicker.
                }
                throw e;
            }
        });
    }

    /** From now on, whoever starts the server starts a standby. */
    void markAsStandby() throws PostgresException {
        if (data.exists()) {
            data.putStandbySignal();
        }
    }

    /** Data that were a primary's and aren't marked as a standby's are never started as one: they may have diverged. */
    void requireStandby() throws PostgresException {
        if (!data.exists()) {
            throw new PostgresException("there is no data directory yet");
        }
        if (isPrimaryByItsData()) {
            throw new PostgresException("the server isn't a standby");
        }
    }

    boolean isPrimaryByItsData() throws PostgresException {
        boolean answers = postmaster.isRunning() && !postmaster.isStopping();
        return answers
                ? !observe().inRecovery()
                : !data.hasStandbySignal() || !data.control().state().wasStandby();
    }

    void requireNoData() throws PostgresException {
        try {
            if (!FileTree.isAbsentOrEmpty(settings.data())) {
                throw new PostgresException(settings.data() + " holds files, and is no data directory of PostgreSQL");
            }
        } catch (IOException e) {
            throw new PostgresException(settings.data() + " can't be read: " + e.getMessage(), e);
        }
    }

    /** The order that made the present data by a clone; empty for original ones. */
    Optional<OrderNumber> clonedBy() throws PostgresException {
        return data.exists() ? data.clonedBy(settings.node()) : Optional.empty();
    }
}
