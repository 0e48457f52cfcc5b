package dev.holdfast.quickstart;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.data.OwnerOnlyFile;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseCluster;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.database.LedgerProcess;
import dev.holdfast.quickstart.database.StoreCluster;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ProgressClock;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.region.SampleRegions;
import dev.holdfast.quickstart.sample.RestartHookServer;
import dev.holdfast.quickstart.sample.SampleCluster;
import dev.holdfast.quickstart.service.CacheTrainer;
import dev.holdfast.quickstart.service.CompactRuntime;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/** Starts and stops all processes of a quickstart in dependency order, and declares its resources. */
final class QuickstartStack {

    /** Like all timeouts of the startup, it excludes the time that the processes wait for a CPU. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

    private static final Duration TRAFFIC_TIMEOUT = Duration.ofMinutes(2);

    /** A risk that lasts longer, such as a full disk, is not caused by the start. */
    private static final Duration RISK_TIMEOUT = Duration.ofSeconds(15);

    /** Exists while the quickstart is ready. The holdfast command finds the API through it. */
    static final String CONTROL_URL_FILE = "control-url";

    static final String SECRETS_FILE = "secrets.json";

    private final Path home;
    private final QuickstartDirectory data;
    private final Ports ports;
    private final Layout layout;
    private final Secrets secrets;
    private final Supplier<String> newKey;
    private final LongSupplier nanoClock;
    private final ProgressPrinter progress;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();
    private final ProcessSupervisor supervisor;
    private volatile @Nullable RestartHookServer restartHookServer;
    private @Nullable CompactRuntime compactRuntime;
    private volatile boolean stopping;

    /**
     * Creates a stack that is not started yet.
     *
     * @param newSecret generates tokens and passwords
     * @param newKey generates idempotency keys
     * @param nanoClock measures the timeouts; see {@link ProgressClock}
     */
    QuickstartStack(
            Path home,
            QuickstartDirectory data,
            Ports ports,
            Layout layout,
            Supplier<String> newSecret,
            Supplier<String> newKey,
            LongSupplier nanoClock,
            ProgressPrinter progress)
            throws IOException {
        this.home = home;
        this.data = data;
        this.ports = ports;
        this.layout = layout;
        this.secrets = Secrets.open(data.file(SECRETS_FILE), newSecret);
        this.newKey = newKey;
        this.nanoClock = nanoClock;
        this.progress = progress;
        this.supervisor = new ProcessSupervisor(data, progress::print, nanoClock);
    }

    /** Returns the jars that the build produces and the quickstart runs. */
    static List<Path> requiredJars(Path home) {
        return Stream.of(
                        Services.CONTROL_PLANE,
                        Services.REGION,
                        Services.HEALTH,
                        Services.FAILOVER,
                        Services.GATEWAY,
                        Services.AGENT,
                        Services.LAUNCHER)
                .map(module -> Services.jar(home, module))
                .toList();
    }

    /** Starts everything, and returns when every sample node responds through the gateway and the risks of a start have ended. */
    void start(boolean useCaches) throws IOException, InterruptedException, SQLException, ProcessFailedException {
        Files.deleteIfExists(data.file(CONTROL_URL_FILE)); // Left by a launcher that was killed.
        progress.print("preparing PostgreSQL in " + data.root());
        Path binDir = EmbeddedStore.prepareBinaries(data);
        Map<String, String> storeEnvironment = startStore();

        Path jar = Services.jar(home, Services.LAUNCHER);
        CacheTrainer caches = new CacheTrainer(home, data, supervisor, progress::print);
        Services definitions = new Services(data, secrets, ports, layout, storeEnvironment, client, caches, binDir);
        List<ProcessDefinition> services;
        if (layout.compact()) {
            compactRuntime = CompactRuntime.prepare(home, data, useCaches);
            services = definitions.compactProcesses(compactRuntime);
        } else {
            if (useCaches) {
                caches.prepare(definitions.trainingRuns());
            }
            services = definitions.processDefinitions();
        }
        List<ProcessDefinition> nodes = layout.isMultiRegion()
                ? List.of()
                : SampleNodes.processDefinitions(layout.sampleNodeCount(), jar, data, ports, client);
        progress.print("starting " + (services.size() + nodes.size()) + " processes");
        start(services);
        start(nodes);
        awaitReady(services.stream().map(ProcessDefinition::name).toList());
        awaitReady(nodes.stream().map(ProcessDefinition::name).toList());

        String hookToken = secrets.get(Secrets.RESTART_HOOK);
        restartHookServer =
                new RestartHookServer(ports.restartHook(), hookToken, jar, layout, supervisor, progress::print);
        ControlApiClient api = controlApi();
        if (layout.haStore()) {
            progress.print("waiting for the store to have a primary with standbys");
            api.await("/api/v1/store", store -> store.path("problems").isEmpty(), TRAFFIC_TIMEOUT);
        }
        DatabaseCluster database = databaseCluster();
        if (layout.isMultiRegion()) {
            startRegions(api, database, jar);
        } else {
            startNodes(api, database, hookToken);
        }
        if (layout.database()) {
            progress.print("waiting for the database to have a primary with standbys");
            database.awaitPrimary(TRAFFIC_TIMEOUT);
            database.awaitConnection(TRAFFIC_TIMEOUT);
            start(List.of(LedgerProcess.definition(jar, data, secrets, ports)));
        }
        progress.print("checking for risks");
        api.awaitNoRisks(RISK_TIMEOUT).forEach(progress::print);
        OwnerOnlyFile.write(data.file(CONTROL_URL_FILE), controlUrl() + System.lineSeparator());
        progress.print("ready");
    }

    /** Returns the store's environment variables. The nodes of a highly available store start with the services. */
    private Map<String, String> startStore()
            throws IOException, InterruptedException, SQLException, ProcessFailedException {
        if (layout.haStore()) {
            start(List.of(StoreCluster.etcd(data, ports, client)));
            awaitReady(List.of(StoreCluster.ETCD));
            return EmbeddedStore.environment(StoreCluster.url(ports), secrets);
        }
        EmbeddedStore store = EmbeddedStore.prepare(data, secrets, ports.postgres(), supervisor);
        start(List.of(store.processDefinition()));
        awaitReady(List.of(EmbeddedStore.PROCESS));
        store.createDatabase();
        return store.environment();
    }

    private ControlApiClient controlApi() throws IOException {
        return new ControlApiClient(client, URI.create(controlUrl()), secrets.get(Secrets.ADMIN), newKey, nanoClock);
    }

    private DatabaseCluster databaseCluster() throws IOException {
        Path backups = data.subdirectory(DatabaseCluster.BACKUP_DIRECTORY);
        return new DatabaseCluster(
                controlApi(), ports, layout, backups, secrets.get(Secrets.DATABASE_APPLICATION), nanoClock);
    }

    /** Declares the sample DR plan. Nothing else depends on it, so this runs after startup and a failure is not fatal. */
    void declareDrPlan() throws InterruptedException {
        try {
            if (layout.database()) {
                databaseCluster().declareDrPlan();
            }
        } catch (IOException e) {
            if (!stopping) {
                progress.print("could not declare the sample DR plan: " + e.getMessage());
            }
        }
    }

    /** Creates the startup caches of the default topology. A failure only makes the next start slower. */
    void prepareNextStart() throws InterruptedException {
        if (compactRuntime == null) {
            return;
        }
        try {
            compactRuntime.dumpArchives(supervisor);
        } catch (IOException | ProcessFailedException e) {
            if (!stopping) {
                progress.print("could not create the startup caches: " + e.getMessage());
            }
        }
    }

    private void startRegions(ControlApiClient api, DatabaseCluster database, Path jar)
            throws IOException, InterruptedException {
        progress.print("declaring the regions " + String.join(" and ", layout.regionNames()));
        URI artifactUrl = RestartHookServer.artifactUrl(ports.restartHook());
        SampleRegions regions = new SampleRegions(
                api, layout, ports, artifactUrl, DigestUtils.sha256Hex(Files.readAllBytes(jar)), nanoClock);
        regions.declare();
        if (layout.database()) {
            database.declare();
        }
        progress.print("waiting for the sample application to be deployed to both regions");
        regions.awaitTraffic(TRAFFIC_TIMEOUT);
    }

    private void startNodes(ControlApiClient api, DatabaseCluster database, String hookToken)
            throws IOException, InterruptedException {
        progress.print(
                layout.database()
                        ? "declaring the clusters \"sample\" and \"db\""
                        : "declaring the cluster \"sample\"");
        SampleCluster sample = new SampleCluster(api, client, ports, hookToken, nanoClock);
        sample.declare(layout.sampleNodeCount());
        if (layout.database()) {
            database.declare();
        }
        Set<String> expected = sample.expectedNodes();
        progress.print("waiting for traffic to reach " + String.join(", ", expected));
        sample.awaitTraffic(expected, TRAFFIC_TIMEOUT);
    }

    /** Stops the gateway first, which drains its requests, and the store last. Safe at any point during startup. */
    void stop() throws IOException, InterruptedException {
        stopping = true;
        progress.print("stopping");
        Optional.ofNullable(restartHookServer).ifPresent(RestartHookServer::close);
        List<String> services = new ArrayList<>(List.of(Services.CONTROL_PLANE, Services.FAILOVER, Services.REGION));
        for (int observer = 1; observer <= Ports.OBSERVERS; observer++) {
            services.add(Layout.healthProcess(observer));
        }
        supervisor.stopAll(List.of(
                List.of(LedgerProcess.NAME),
                List.of(Services.GATEWAY),
                layout.regionNames().stream().map(Layout::gatewayName).toList(),
                services,
                layout.regionNames().stream().map(Layout::hostName).toList(),
                SampleNodes.names(),
                DatabaseNodes.names(),
                StoreCluster.names(),
                List.of(EmbeddedStore.PROCESS, StoreCluster.ETCD)));
        supervisor.close();
        Files.deleteIfExists(data.file(CONTROL_URL_FILE));
        data.close();
    }

    String closingMessage() throws IOException {
        return new ClosingMessage(home, data.root(), ports, layout, secrets).text();
    }

    private void start(List<ProcessDefinition> definitions) throws IOException, ProcessFailedException {
        for (ProcessDefinition definition : definitions) {
            supervisor.start(definition);
        }
    }

    private void awaitReady(List<String> names) throws InterruptedException, ProcessFailedException {
        for (String name : names) {
            supervisor.awaitReady(name, START_TIMEOUT);
            progress.print(name + " is ready");
        }
    }

    private String controlUrl() {
        return "http://127.0.0.1:" + ports.gatewayControl();
    }
}
