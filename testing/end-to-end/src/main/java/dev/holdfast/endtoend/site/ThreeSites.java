package dev.holdfast.endtoend.site;

import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.endtoend.DelayedLink;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ProgressClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;

/**
 * An installation without a single point of failure: three network namespaces that each run every {@link SiteProcess}.
 * Partitions separate the sites from one another. Clients run on the host and reach every site, so they also test the
 * minority side. Only one thread may inject and repair faults.
 */
public final class ThreeSites implements AutoCloseable {

    public static final int COUNT = 3;

    /** Higher than the namespace numbers of the other fixtures. */
    private static final int NETWORK_OFFSET = 30;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(8);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);
    private static final String DATABASE_PATH = "/api/v1/clusters/db";
    private static final String STORE_PATH = "/api/v1/store";

    public static final List<SiteProcess> CLUSTERS = List.of(SiteProcess.STORE, SiteProcess.DATABASE);

    private final List<Site> sites = new ArrayList<>();
    private final Map<String, SmallDisk> disks = new HashMap<>();
    private final Map<String, LoopDisk> loopDisks = new HashMap<>();
    private final Map<String, ProcessDefinition> definitions = new HashMap<>();
    private final List<DatabaseNode> paused = new ArrayList<>();
    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final ProcessSupervisor supervisor;
    private final String password;
    private boolean areLinksDegraded;

    private ThreeSites(Path directory) throws IOException {
        data = QuickstartDirectory.open(directory);
        secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        password = secrets.get(Secrets.DATABASE);
        // A site starts beside the two others and their load, so it mostly waits for a CPU.
        supervisor = new ProcessSupervisor(data, System.out::println, ProgressClock.ofDescendants());
    }

    /** Returns why the installation cannot run on this machine, or empty if it can. */
    public static Optional<String> unavailableReason() {
        return SystemCommand.find("etcd").isEmpty()
                ? Optional.of("etcd is not on the PATH; run: apt-get install etcd-server")
                : NetworkNamespace.unavailableReason();
    }

    /** Starts the installation in a new directory, and waits until everything is healthy. */
    public static ThreeSites start(Path directory, SiteOptions options) throws Exception {
        ThreeSites installation = new ThreeSites(directory);
        try {
            installation.start(options);
        } catch (Exception e) {
            installation.close();
            throw e;
        }
        return installation;
    }

    private void start(SiteOptions options) throws Exception {
        for (int number = 1; number <= COUNT; number++) {
            sites.add(new Site(
                    number,
                    options.hasDelayedLinks()
                            ? NetworkNamespace.createWithDelayedLink(NETWORK_OFFSET + number, data.root())
                            : NetworkNamespace.create(NETWORK_OFFSET + number)));
        }
        SiteConfiguration configuration = new SiteConfiguration(sites, data, secrets, options);
        for (SiteProcess process : SiteProcess.values()) {
            for (Site site : sites) {
                String name = process.nameIn(site.number());
                if (options.storage() == SiteOptions.Storage.SMALL_DISKS) {
                    disks.put(name, SmallDisk.mount(data.subdirectory(name)));
                } else if (options.storage() == SiteOptions.Storage.LOOP_DISKS && process.hasData()) {
                    loopDisks.put(name, LoopDisk.mount(data.subdirectory(name)));
                }
                ProcessDefinition definition = configuration.define(site, process);
                definitions.put(name, definition);
                supervisor.start(definition);
            }
        }
        for (String name : supervisor.names()) {
            supervisor.awaitReady(name, START_TIMEOUT);
        }
        ControlApi control = control(site(1));
        retry("the topology is declared", () -> {
            control.put(
                    "/api/v1/regions/" + SiteConfiguration.REGION, SiteConfiguration.regionDeclaration(sites, "Local"));
            control.put("/api/v1/clusters/sample", configuration.httpDeclaration());
            control.put(DATABASE_PATH, configuration.databaseDeclaration());
        });
        awaitHealthy();
        if (options.isColocated()) {
            colocatePrimariesWithController();
        }
    }

    public List<Site> sites() {
        return List.copyOf(sites);
    }

    /** Returns the site with that number, from 1 to {@link #COUNT}. */
    public Site site(int number) {
        return sites.get(number - 1);
    }

    public ControlApi control(Site site) throws IOException {
        return new ControlApi(site.url(SiteConfiguration.CONTROL_PORT), secrets.get(Secrets.ADMIN));
    }

    /** Returns the password of all database users. */
    String password() {
        return password;
    }

    /** Connects as the superuser to the primary of the store or the database, which must be in one of these sites. */
    Connection connectToPrimary(List<Site> hosts, SiteProcess cluster) throws SQLException {
        return DriverManager.getConnection(
                SiteConfiguration.jdbcUrl(hosts, cluster.port())
                        + "?targetServerType=primary&hostRecheckSeconds=0&socketTimeout=30",
                SiteConfiguration.SUPERUSER,
                password);
    }

    /** Returns the site of the recorded primary of {@link SiteProcess#STORE} or {@link SiteProcess#DATABASE}. */
    public Site primarySite(SiteProcess cluster) throws IOException, InterruptedException {
        String primary = status(cluster).path("primary").asString("");
        return sites.stream()
                .filter(site -> cluster.nameIn(site.number()).equals(primary))
                .findFirst()
                .orElseThrow(() -> new IOException(cluster + " has no primary"));
    }

    private JsonNode status(SiteProcess cluster) throws IOException, InterruptedException {
        return control(site(1)).get(cluster == SiteProcess.STORE ? STORE_PATH : DATABASE_PATH + "/primary");
    }

    /** Returns the site whose failover-service holds the lease of the application's database. */
    Site controllerSite() throws SQLException {
        try (Connection connection = connectToPrimary(sites, SiteProcess.STORE);
                Statement statement = connection.createStatement();
                ResultSet holder = statement.executeQuery(
                        "SELECT split_part(holder, ' ', 2)::bigint FROM lease WHERE name = 'primary-db'")) {
            holder.next();
            Optional<Long> pid = Optional.of(holder.getLong(1));
            return sites.stream()
                    .filter(site -> supervisor
                            .pid(SiteProcess.CONTROL_PLANE.nameIn(site.number()))
                            .equals(pid))
                    .findFirst()
                    .orElseThrow(() -> new SQLException("no running process holds the lease primary-db"));
        }
    }

    /** Waits until neither the store's primary nor the controller is in the site of the database's primary. */
    public void awaitSeparation() {
        retry("the database's primary is alone in its site", () -> {
            requireHealthy();
            Site site = primarySite(SiteProcess.DATABASE);
            require(!primarySite(SiteProcess.STORE).equals(site), "the store's primary is in " + site);
            require(!controllerSite().equals(site), "the controller is in " + site);
        });
    }

    /** Returns the epoch of the store or the database, which starts at 1 and grows with each change of the primary. */
    public long epoch(SiteProcess cluster) throws IOException, InterruptedException {
        return status(cluster).required("epoch").asLong();
    }

    /** Runs a statement as the superuser on each server of the store and the database. */
    public void executeOnAllServers(String sql) throws SQLException {
        for (Site site : sites) {
            for (SiteProcess cluster : CLUSTERS) {
                try (Connection connection = DriverManager.getConnection(
                                SiteConfiguration.jdbcUrl(List.of(site), cluster.port()),
                                SiteConfiguration.SUPERUSER,
                                password);
                        Statement statement = connection.createStatement()) {
                    statement.execute(sql);
                }
            }
        }
    }

    /** Returns what all processes have logged in the period, in order, with the milliseconds since its start. */
    public List<String> timeline(Instant from, Duration period) throws IOException {
        Map<String, Path> logs = new HashMap<>();
        for (String name : supervisor.names()) {
            logs.put(name, data.logFile(name));
            logs.put(name + " postgres", data.file(name).resolve("agent/postgres.log"));
        }
        logs.values().removeIf(Files::notExists);
        return Timeline.of(logs, from, period);
    }

    /**
     * Moves the database's primary and its controller to the site of the store's primary. The
     * store does not move, because the controller's lease would expire during its switchover.
     */
    private void colocatePrimariesWithController() {
        retry("both primaries are in the controller's site", () -> {
            requireHealthy();
            Site target = primarySite(SiteProcess.STORE);
            if (!primarySite(SiteProcess.DATABASE).equals(target)) {
                String node = SiteProcess.DATABASE.nameIn(target.number());
                control(target).post(DATABASE_PATH + "/switchover", "{\"target\": \"" + node + "\"}");
                throw new AssertionError(node + " is not the primary yet");
            }
            if (!controllerSite().equals(target)) {
                expireControllerLease();
                throw new AssertionError("the controller is not in " + target + " yet");
            }
        });
    }

    private void expireControllerLease() throws SQLException {
        try (Connection connection = connectToPrimary(sites, SiteProcess.STORE);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE lease SET expires_at = now() WHERE name = 'primary-db'");
        }
    }

    /** Returns a handle that signals the process together with its PostgreSQL server, if it has one. */
    public DatabaseNode node(Site site, SiteProcess process) {
        String name = process.nameIn(site.number());
        return new DatabaseNode(() -> supervisor.pid(name), data.file(name).resolve("data"));
    }

    /** Suspends the process and its PostgreSQL server. */
    public void pause(Site site, SiteProcess process) throws IOException, InterruptedException {
        paused.add(node(site, process));
        paused.getLast().freeze();
    }

    /** Suspends an agent, while its PostgreSQL server keeps running. */
    public void pauseAgent(Site site, SiteProcess cluster) throws IOException, InterruptedException {
        paused.add(node(site, cluster));
        RunningQuickstart.signal("STOP", paused.getLast().agent().get().orElseThrow());
    }

    public void fillDisk(Site site, SiteProcess process) throws IOException {
        Objects.requireNonNull(disks.get(process.nameIn(site.number())), "storage must be SMALL_DISKS")
                .fill();
    }

    /** Delays and drops packets between any two sites, until {@link #repair}. A clone would take minutes meanwhile. */
    public void degradeLinks(Duration roundTrip, double lossPercent) throws IOException {
        for (Site site : sites) {
            // A packet between two sites crosses the links of both.
            site.network().setLatency(new DelayedLink.Latency(roundTrip, roundTrip, lossPercent).halved());
        }
        areLinksDegraded = true;
    }

    /** Drops all packets between the site and the two others. */
    public void partition(Site site) throws IOException {
        for (Site other : sites) {
            if (!other.equals(site)) {
                site.network().dropPacketsTo(other.network());
                other.network().dropPacketsTo(site.network());
            }
        }
    }

    /**
     * Stops the sites at once, without a packet or a disk write, and discards what they had not flushed. They stay
     * silent until {@link #powerOn} or {@link #repair}.
     */
    public void cutPower(List<Site> lost) throws IOException {
        NetworkNamespace.freezeProcesses(lost.stream().map(Site::network).toList());
        List<LoopDisk> affected = lost.stream()
                .flatMap(site -> Stream.of(SiteProcess.values())
                        .filter(SiteProcess::hasData)
                        .map(process -> process.nameIn(site.number())))
                .map(name -> Objects.requireNonNull(loopDisks.get(name), "storage must be LOOP_DISKS"))
                .toList();
        for (LoopDisk disk : affected) {
            disk.cutPower();
        }
        for (Site site : lost) {
            partition(site);
            site.network().killProcesses();
        }
        for (LoopDisk disk : affected) {
            // A killed process leaves its namespace before the kernel has closed its files.
            retry("the disk is mounted again", disk::restorePower);
        }
    }

    /** Reconnects all sites and starts their processes in the background, as a service manager would. */
    public void powerOn() throws IOException, ProcessFailedException {
        for (Site site : sites) {
            site.network().restoreRoutes();
        }
        for (String name : supervisor.names()) {
            if (supervisor.pid(name).isEmpty()) {
                supervisor.start(Objects.requireNonNull(definitions.get(name)));
            }
        }
    }

    /** Waits until the process is ready. */
    public void awaitReady(Site site, SiteProcess process) throws InterruptedException, ProcessFailedException {
        supervisor.awaitReady(process.nameIn(site.number()), RECOVERY_TIMEOUT);
    }

    /**
     * Ends all faults, restarts exited processes as a service manager would, and waits until everything is healthy. It
     * also acknowledges the failovers, so that flap protection does not block the next one.
     *
     * @return why the installation did not recover, or empty if it did
     */
    public Optional<String> repair() throws IOException, InterruptedException {
        for (Site site : sites) {
            site.network().restoreRoutes();
        }
        if (areLinksDegraded) {
            degradeLinks(Duration.ZERO, 0);
        }
        for (SmallDisk disk : disks.values()) {
            disk.free();
        }
        while (!paused.isEmpty()) {
            paused.removeLast().thaw();
        }
        // In parallel, because the readiness of one process can depend on another.
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> restarts = supervisor.names().stream()
                    .map(name -> executor.submit(() -> ensureReady(name)))
                    .toList();
            for (Future<Boolean> restart : restarts) {
                restart.get();
            }
            awaitHealthy();
            return Optional.empty();
        } catch (ExecutionException | ConditionTimeoutException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the process had to be restarted. */
    private boolean ensureReady(String name) throws IOException, InterruptedException, ProcessFailedException {
        boolean exited = supervisor.pid(name).isEmpty();
        if (exited) {
            supervisor.restart(name, RECOVERY_TIMEOUT);
        } else {
            supervisor.awaitReady(name, RECOVERY_TIMEOUT);
        }
        return exited;
    }

    private void awaitHealthy() {
        retry("the installation is healthy", this::requireHealthy);
        // Only afterward, because this would also end a block that needs an operator.
        retry("the failovers are acknowledged", () -> control(site(1)).post(DATABASE_PATH + "/failover/acknowledge"));
    }

    private void requireHealthy() throws IOException, InterruptedException, SQLException {
        for (SiteProcess cluster : CLUSTERS) {
            JsonNode status = status(cluster);
            require(status.path("phase").asString("").equals("STEADY"), cluster + " is not steady: " + status);
            JsonNode readiness = cluster == SiteProcess.STORE
                    ? status.path("readiness")
                    : control(site(1)).get(DATABASE_PATH + "/readiness");
            require(readiness.path("status").asString("").equals("READY"), cluster + " is not ready: " + readiness);
            try (Connection connection = connectToPrimary(List.of(primarySite(cluster)), cluster);
                    Statement statement = connection.createStatement();
                    ResultSet standbys = statement.executeQuery(
                            "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'")) {
                require(standbys.next() && standbys.getInt(1) == COUNT - 1, cluster + " lacks a synchronous standby");
            }
        }
        require(control(site(1)).votingObservers().size() == COUNT, "an observer does not vote");
        for (Site site : sites) {
            String node = SiteProcess.HTTP_NODE.nameIn(site.number());
            require(control(site).isInRotation(node), node + " is not in rotation");
        }
    }

    private static void require(boolean condition, String violation) {
        if (!condition) {
            throw new AssertionError(violation);
        }
    }

    private static void retry(String goal, ThrowingRunnable attempt) {
        await(goal)
                .atMost(RECOVERY_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    try {
                        attempt.run();
                    } catch (IOException | SQLException e) {
                        throw new AssertionError(
                                e.toString(), e); // Unlike an ignored exception, it appears in the timeout.
                    }
                });
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor) {
            // Without controllers, stopping the agents causes no failover.
            supervisor.kill(sites.stream()
                    .map(site -> SiteProcess.CONTROL_PLANE.nameIn(site.number()))
                    .filter(supervisor.names()::contains)
                    .toList());
            supervisor.stopAll(List.of());
            for (String name : supervisor.names()) {
                Path log = data.file(name).resolve("agent/postgres.log");
                if (Files.exists(log)) {
                    Files.copy(log, data.logFile(name + "-postgres"));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            for (Site site : sites) {
                site.network().killProcesses();
                site.network().close();
            }
            disks.values().forEach(SmallDisk::close);
            for (LoopDisk disk : loopDisks.values()) {
                disk.close();
            }
        }
    }
}
