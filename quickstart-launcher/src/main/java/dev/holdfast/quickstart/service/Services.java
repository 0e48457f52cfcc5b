package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.database.StoreCluster;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.service.CacheTrainer.TrainingRun;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Defines the processes of the services and agents. Settings are passed in the environment, which, unlike a command
 * line, other users cannot read.
 */
public final class Services {

    public static final String REGION = "region-service";

    public static final String HEALTH = "health-service";

    public static final String FAILOVER = "failover-service";

    public static final String GATEWAY = "gateway-service";

    /** The process that runs the three control services in the default topology. */
    public static final String CONTROL_PLANE = "control-plane";

    public static final String LAUNCHER = "quickstart-launcher";

    /** The agent of a database node. */
    public static final String AGENT = "node-agent";

    /** The same jar in host mode, which needs its own cache. */
    private static final String HOST_AGENT = "host-agent";

    private static final String HOST = "http://127.0.0.1:";

    /** Slightly longer than the services' own drain timeout. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(15);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final Ports ports;
    private final Layout layout;
    private final Map<String, String> storeEnvironment;
    private final HttpClient client;
    private final CacheTrainer caches;
    private final Path postgresBinDir;

    /**
     * Creates the definitions.
     *
     * @param storeEnvironment the variables with which a control service connects to the store
     * @param postgresBinDir the directory with the PostgreSQL binaries for the agents
     * @param caches provides the launch arguments of each service
     */
    public Services(
            QuickstartDirectory data,
            Secrets secrets,
            Ports ports,
            Layout layout,
            Map<String, String> storeEnvironment,
            HttpClient client,
            CacheTrainer caches,
            Path postgresBinDir) {
        this.data = data;
        this.secrets = secrets;
        this.ports = ports;
        this.layout = layout;
        this.storeEnvironment = Map.copyOf(storeEnvironment);
        this.client = client;
        this.caches = caches;
        this.postgresBinDir = postgresBinDir;
    }

    /** Returns the options that ship for a service, with a heap limit that suits one small machine. */
    public static List<String> jvmOptions(String service) {
        List<String> options = new ArrayList<>(Jvm.COMMON_OPTIONS);
        switch (service) {
            case AGENT, HOST_AGENT -> options.addAll(Jvm.options("agent"));
            case GATEWAY -> {
                options.addAll(Jvm.options("gateway"));
                options.add("-Xmx384m");
            }
            default -> {
                options.addAll(Jvm.options("control"));
                options.add("-Xmx192m");
            }
        }
        return options;
    }

    /** Returns the jar that the build produces for a service. */
    public static Path jar(Path home, String service) {
        String module = service.equals(HOST_AGENT) ? AGENT : service;
        return home.resolve(module).resolve("target").resolve(module + ".jar");
    }

    /**
     * Returns one training run per service, for creating its class archive.
     *
     * @throws IOException if a directory of a process cannot be created, or a new secret cannot be stored
     */
    public List<TrainingRun> trainingRuns() throws IOException {
        Map<String, TrainingRun> trainingRuns = new LinkedHashMap<>();
        for (Launch launch : launches()) {
            trainingRuns.putIfAbsent(
                    launch.service(),
                    new TrainingRun(launch.service(), jvmOptions(launch.service()), environment(launch)));
        }
        return List.copyOf(trainingRuns.values());
    }

    /**
     * Defines the processes of all services. Call it after the caches have been prepared.
     *
     * @throws IOException if a directory of a process cannot be created, or a new secret cannot be stored
     */
    public List<ProcessDefinition> processDefinitions() throws IOException {
        List<ProcessDefinition> processes = new ArrayList<>();
        for (Launch launch : launches()) {
            List<String> command = new ArrayList<>(List.of(Jvm.executable()));
            command.addAll(jvmOptions(launch.service()));
            command.addAll(caches.launchArguments(launch.service()));
            processes.add(toProcessDefinition(launch, command));
        }
        return List.copyOf(processes);
    }

    /**
     * Defines the processes of the default topology: the control plane, the gateway, and an agent for each database node.
     *
     * @throws IOException if a file or directory of a process cannot be created, or a new secret cannot be stored
     */
    public List<ProcessDefinition> compactProcesses(CompactRuntime runtime) throws IOException {
        Map<String, Map<String, Object>> settings = new HashMap<>();
        List<ReadinessProbe> probes = new ArrayList<>();
        List<ProcessDefinition> processes = new ArrayList<>();
        for (Launch launch : launches()) {
            switch (launch.service()) {
                case AGENT -> processes.add(toProcessDefinition(launch, runtime.agentCommand()));
                case GATEWAY -> processes.add(toProcessDefinition(launch, runtime.gatewayCommand()));
                default -> {
                    settings.put(launch.service(), settings(launch));
                    probes.add(readinessProbe(launch));
                }
            }
        }
        processes.addFirst(new ProcessDefinition(
                CONTROL_PLANE,
                ports.region(),
                runtime.controlPlaneCommand(CONTROL_PLANE, settings),
                withHostName(storeEnvironment),
                data.logFile(CONTROL_PLANE),
                ReadinessProbe.allOf(probes),
                true,
                "TERM",
                STOP_GRACE.multipliedBy(2)));
        return List.copyOf(processes);
    }

    private List<Launch> launches() throws IOException {
        List<Launch> launches = new ArrayList<>();
        launches.add(controlServiceLaunch(REGION, REGION, ports.region(), Map.of()));
        for (int observer = 1; observer <= layout.observerCount(); observer++) {
            launches.add(controlServiceLaunch(
                    Layout.healthProcess(observer), HEALTH, ports.health(observer), observerProperties(observer)));
        }
        launches.add(controlServiceLaunch(
                FAILOVER,
                FAILOVER,
                ports.failover(),
                layout.haStore() ? StoreCluster.controllerSettings(layout, ports) : Map.of()));
        launches.add(gatewayLaunch());
        for (int region = 1; layout.isMultiRegion() && region <= layout.regions(); region++) {
            launches.add(regionalGatewayLaunch(region));
            launches.add(hostAgentLaunch(region));
        }
        for (int number = 1; layout.database() && number <= Ports.DATABASE_NODES; number++) {
            launches.add(agentLaunch(number));
        }
        for (int number = 1; layout.haStore() && number <= Ports.STORE_NODES; number++) {
            Map<String, Object> settings = StoreCluster.agentSettings(number, data, secrets, ports, postgresBinDir);
            int port = ports.storeAgent(number);
            launches.add(new Launch(Layout.storeNode(number), AGENT, port, port, settings));
        }
        return launches;
    }

    private Map<String, Object> observerProperties(int number) {
        return Map.of(
                "holdfast.health.observer.id",
                "health-" + number,
                "holdfast.health.observer.location",
                layout.locationOfObserver(number),
                "holdfast.alerts.external-url",
                "http://127.0.0.1:" + ports.gatewayControl(),
                "holdfast.health.observer.declared",
                layout.observerCount());
    }

    private static Launch controlServiceLaunch(
            String process, String service, int port, Map<String, Object> overrides) {
        Map<String, Object> settings = new HashMap<>(overrides);
        settings.put("server.port", port);
        return new Launch(process, service, port, port, settings);
    }

    private Launch agentLaunch(int number) throws IOException {
        Map<String, Object> settings = DatabaseNodes.settings(number, data, secrets, ports, postgresBinDir);
        int port = ports.agent(number);
        return new Launch(Layout.databaseNode(number), AGENT, port, port, settings);
    }

    private Launch gatewayLaunch() throws IOException {
        Map<String, Object> role = layout.isMultiRegion()
                ? Map.of("holdfast.gateway.role", "GLOBAL", "holdfast.gateway.regional-gateways", "gateways")
                : Map.of();
        return gatewayLaunch(GATEWAY, ports.gateway(), ports.gatewayControl(), role);
    }

    private Launch regionalGatewayLaunch(int number) throws IOException {
        String region = layout.regionNames().get(number - 1);
        Map<String, Object> locality = Map.of(
                "holdfast.gateway.region",
                region,
                "holdfast.gateway.zone",
                "a",
                "holdfast.gateway.trusted-proxies",
                List.of("127.0.0.1"),
                // The global gateway already uses the listener ports on 127.0.0.1.
                "holdfast.gateway.tcp.address",
                "127.0.0." + (number + 1));
        return gatewayLaunch(
                Layout.gatewayName(region), ports.regionalGateway(number), ports.regionalControl(number), locality);
    }

    private Launch gatewayLaunch(String process, int port, int controlPort, Map<String, Object> overrides)
            throws IOException {
        Map<String, Object> settings = new HashMap<>(overrides);
        settings.put("holdfast.gateway.data-port", port);
        settings.put("holdfast.gateway.control-port", controlPort);
        settings.put(
                "holdfast.gateway.snapshot-file",
                data.subdirectory(process.equals(GATEWAY) ? "gateway" : process)
                        .resolve("snapshot.json")
                        .toString());
        return new Launch(process, GATEWAY, port, controlPort, settings);
    }

    private Launch hostAgentLaunch(int number) throws IOException {
        String host = Layout.hostName(layout.regionNames().get(number - 1));
        int port = ports.host(number);
        Map<String, Object> settings = Map.of(
                "server.port",
                port,
                "holdfast.agent.host",
                host,
                "holdfast.agent.stop-with-agent",
                true,
                "holdfast.agent.state-directory",
                data.subdirectory(host).toString());
        return new Launch(host, HOST_AGENT, port, port, settings);
    }

    private ReadinessProbe readinessProbe(Launch launch) {
        return ReadinessProbe.httpGet(client, URI.create(HOST + launch.actuatorPort() + "/actuator/health/readiness"));
    }

    private ProcessDefinition toProcessDefinition(Launch launch, List<String> command) throws IOException {
        return new ProcessDefinition(
                launch.process(),
                launch.port(),
                command,
                environment(launch),
                data.logFile(launch.process()),
                readinessProbe(launch),
                true,
                "TERM",
                STOP_GRACE);
    }

    private Map<String, Object> settings(Launch launch) throws IOException {
        Map<String, Object> settings = new HashMap<>(launch.settings());
        settings.put("server.address", "127.0.0.1");
        settings.putAll(addressProperties());
        settings.putAll(accessProperties(launch));
        return settings;
    }

    private Map<String, String> environment(Launch launch) throws IOException {
        boolean usesStore = List.of(REGION, HEALTH, FAILOVER).contains(launch.service());
        Map<String, String> environment = withHostName(usesStore ? storeEnvironment : Map.of());
        environment.put("SPRING_APPLICATION_JSON", JSON.writeValueAsString(settings(launch)));
        return environment;
    }

    /** Services identify their machine by this variable, which most shells do not export. */
    private static Map<String, String> withHostName(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("HOSTNAME", "localhost");
        return environment;
    }

    private Map<String, Object> addressProperties() {
        List<String> health = new ArrayList<>();
        for (int observer = 1; observer <= layout.observerCount(); observer++) {
            health.add(HOST + ports.health(observer));
        }
        return Map.of(
                "holdfast.services.region", List.of(HOST + ports.region()),
                "holdfast.services.health", health,
                "holdfast.services.failover", List.of(HOST + ports.failover()),
                "holdfast.services.gateways", gatewayUrls());
    }

    private List<String> gatewayUrls() {
        List<String> gateways = new ArrayList<>(List.of(HOST + ports.gatewayControl()));
        for (int region = 1; layout.isMultiRegion() && region <= layout.regions(); region++) {
            gateways.add(HOST + ports.regionalControl(region));
        }
        return gateways;
    }

    /** Gives each process the hashes of all tokens, and the plaintext only of its own, if it calls other services. */
    private Map<String, Object> accessProperties(Launch launch) throws IOException {
        String service = launch.service();
        List<Map<String, Object>> tokens = new ArrayList<>();
        for (String scope : List.of(Secrets.ADMIN, Secrets.OPERATE, Secrets.READ, "metrics")) {
            tokens.add(tokenProperties(scope, secrets.hash(scope), scope));
        }
        tokens.add(tokenProperties(GATEWAY, secrets.hash(GATEWAY), "gateway"));
        for (String caller : List.of(REGION, FAILOVER)) {
            tokens.add(tokenProperties(caller, secrets.hash(caller), "service"));
            tokens.add(tokenProperties(
                    caller + ".gateway-stats", secrets.derivedHash(caller, "gateway-stats"), "gateway-stats"));
        }
        if (service.equals(AGENT)) {
            tokens.add(agentToken(FAILOVER, "node-control", launch, "holdfast.agent.cluster"));
        } else if (service.equals(HOST_AGENT)) {
            tokens.add(agentToken(REGION, "host-control", launch, "holdfast.agent.host"));
        }
        return List.of(REGION, FAILOVER, GATEWAY).contains(service)
                ? Map.of("holdfast.access.tokens", tokens, "holdfast.access.service-token", secrets.get(service))
                : Map.of("holdfast.access.tokens", tokens);
    }

    /** @param owner the setting that names the agent's cluster or host */
    private Map<String, Object> agentToken(String caller, String scope, Launch agent, String owner) throws IOException {
        return tokenProperties(
                scope,
                secrets.derivedHash(caller, scope + "/" + agent.settings().get(owner)),
                scope);
    }

    /** Returns an entry of {@code holdfast.access.tokens}. */
    public static Map<String, Object> tokenProperties(String name, String sha256, String scope) {
        return Map.of("name", name, "sha256", sha256, "scopes", List.of(scope));
    }

    /** The name, ports and settings of one process. */
    private record Launch(String process, String service, int port, int actuatorPort, Map<String, Object> settings) {}
}
