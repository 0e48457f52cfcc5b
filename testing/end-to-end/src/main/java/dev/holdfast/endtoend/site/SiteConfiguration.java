package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.DerivedTokens;
import dev.holdfast.endtoend.Http;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.postgres.BundledPostgres;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The process definitions and declarations of {@link ThreeSites}. All timeouts and intervals are the defaults. */
final class SiteConfiguration {

    static final String REGION = "local";
    static final String SUPERUSER = "holdfast";
    static final int LISTENER_PORT = 6432;
    static final int CONTROL_PORT = 9000;

    private static final int ETCD_PEER_PORT = 2380;
    private static final int REGION_PORT = 9101;
    private static final int HEALTH_PORT = 9201;
    private static final int FAILOVER_PORT = 9301;
    private static final String READINESS = "/actuator/health/readiness";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final List<Site> sites;
    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final SiteOptions options;
    private final SitePrograms programs;
    private final Path binDir;

    SiteConfiguration(List<Site> sites, QuickstartDirectory data, Secrets secrets, SiteOptions options)
            throws IOException {
        this.sites = List.copyOf(sites);
        this.data = data;
        this.secrets = secrets;
        this.options = options;
        this.programs = options.programs().prepare(data);
        this.binDir = BundledPostgres.unpack(data.file("postgres-programs")).binDir();
    }

    /** A command, its environment, and the URLs that return 200 once it is ready. */
    private record Launch(List<String> command, Map<String, String> environment, List<String> readiness) {

        /** Unlike the quickstart, the packages and images verify their classes, which slows a first failover. */
        static Launch of(SitePrograms.Program program, Map<String, String> variables, String url) {
            Map<String, String> environment = new HashMap<>(program.environment());
            environment.putAll(variables);
            List<String> command = new ArrayList<>(program.command());
            command.remove("-XX:-BytecodeVerificationRemote");
            return new Launch(command, environment, List.of(url + READINESS));
        }
    }

    ProcessDefinition define(Site site, SiteProcess process) throws IOException {
        String name = process.nameIn(site.number());
        Path directory = data.subdirectory(name);
        Launch launch = switch (process) {
            case ETCD -> etcd(site, directory);
            case STORE -> agent(site, process, "holdfast-store", directory);
            case DATABASE -> agent(site, process, "db", directory);
            case HTTP_NODE -> httpNode(site, name);
            case CONTROL_PLANE -> controlPlane(site, name);
            case GATEWAY -> gateway(site, directory);
        };
        return new ProcessDefinition(
                name,
                process.port(),
                Stream.concat(site.network().commandPrefix().stream(), launch.command().stream())
                        .toList(),
                launch.environment(),
                data.logFile(name),
                ReadinessProbe.allOf(launch.readiness().stream()
                        .map(url -> ReadinessProbe.httpGet(Http.CLIENT, URI.create(url)))
                        .toList()),
                false,
                "TERM",
                Duration.ofSeconds(10));
    }

    private Launch etcd(Site site, Path directory) {
        String clientUrl = site.url(SiteProcess.ETCD.port());
        String members = sites.stream()
                .map(member -> member.zone() + "=" + member.url(ETCD_PEER_PORT))
                .collect(Collectors.joining(","));
        List<String> command = List.of(
                "etcd",
                "--name=" + site.zone(),
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + site.url(ETCD_PEER_PORT),
                "--initial-advertise-peer-urls=" + site.url(ETCD_PEER_PORT),
                "--initial-cluster=" + members);
        return new Launch(command, Map.of(), List.of(clientUrl + "/health"));
    }

    private static Launch httpNode(Site site, String name) {
        int port = SiteProcess.HTTP_NODE.port();
        Path jar = Services.jar(RunningQuickstart.home(), Services.LAUNCHER);
        return new Launch(
                SampleNodes.command(jar.toString(), name, site.zone(), Integer.toString(port)),
                Map.of("BIND_ADDRESS", site.network().innerAddress()),
                List.of(site.url(port) + "/health"));
    }

    private Launch agent(Site site, SiteProcess process, String cluster, Path directory) throws IOException {
        Map<String, Object> settings = commonSettings(site, cluster);
        settings.put("server.port", agentPort(process));
        settings.put("holdfast.agent.cluster", cluster);
        settings.put("holdfast.agent.node", process.nameIn(site.number()));
        settings.put(
                "holdfast.agent.state-directory", directory.resolve("agent").toString());
        settings.put("holdfast.agent.stop-with-agent", true);
        settings.put(
                "holdfast.agent.postgres.data-directory",
                directory.resolve("data").toString());
        settings.put("holdfast.agent.postgres.bin-dir", binDir.toString());
        settings.put("holdfast.agent.postgres.port", process.port());
        settings.put("holdfast.agent.postgres.replication-networks", List.of("10.0.0.0/8"));
        settings.put("holdfast.agent.postgres.hba", List.of("host all all 10.0.0.0/8 scram-sha-256"));
        settings.put("holdfast.agent.postgres.parameters.unix_socket_directories", "");
        // The default does not fit on a SmallDisk.
        settings.put("holdfast.agent.postgres.parameters.wal_keep_size", "128MB");
        // Few segments wait for reuse, so a server soon needs space for a new one.
        settings.put("holdfast.agent.postgres.parameters.min_wal_size", "32MB");
        settings.put("holdfast.agent.postgres.parameters.max_wal_size", "128MB");
        settings.put("holdfast.agent.postgres.password", secrets.get(Secrets.DATABASE));
        settings.put("holdfast.agent.postgres.parameters.log_timezone", "UTC");
        SystemCommand.find("pgbackrest")
                .ifPresent(program -> settings.put("holdfast.agent.backup.pgbackrest", program.toString()));
        return Launch.of(programs.agent(settings), Map.of(), site.url(agentPort(process)));
    }

    private Launch gateway(Site site, Path directory) throws IOException {
        Map<String, Object> gateway = commonSettings(site);
        gateway.put("holdfast.access.service-token", secrets.get("gateway"));
        gateway.put("holdfast.gateway.data-port", SiteProcess.GATEWAY.port());
        gateway.put("holdfast.gateway.control-port", CONTROL_PORT);
        gateway.put("holdfast.gateway.region", REGION);
        gateway.put("holdfast.gateway.zone", site.zone());
        gateway.put(
                "holdfast.gateway.snapshot-file",
                directory.resolve("snapshot.json").toString());
        return Launch.of(programs.gateway(gateway), Map.of(), site.url(CONTROL_PORT));
    }

    private Launch controlPlane(Site site, String name) throws IOException {
        Map<String, Object> failover = commonSettings(site);
        failover.put("server.port", FAILOVER_PORT);
        failover.put("holdfast.access.service-token", secrets.get("service"));
        List<Map<String, String>> storeNodes = nodes(SiteProcess.STORE);
        if (options.isColocated()) {
            storeNodes.forEach(node -> node.remove("zone"));
        } else {
            failover.put("holdfast.failover.location", REGION + "/" + site.zone());
        }
        failover.put("holdfast.store-cluster.nodes", storeNodes);
        failover.put("holdfast.store-cluster.etcd.endpoints", urls(SiteProcess.ETCD.port()));

        Map<String, Object> health = commonSettings(site);
        health.put("server.port", HEALTH_PORT);
        health.put("holdfast.health.observer.id", "health-" + site.number());
        health.put("holdfast.health.observer.location", REGION + "/" + site.zone());
        health.put("holdfast.health.observer.declared", sites.size());

        Map<String, Object> region = commonSettings(site);
        region.put("server.port", REGION_PORT);
        region.put("holdfast.access.service-token", secrets.get("service"));

        return Launch.of(
                programs.controlPlane(
                        name, Map.of(Services.FAILOVER, failover, Services.HEALTH, health, Services.REGION, region)),
                Map.of(
                        "HOLDFAST_STORE_URL",
                        jdbcUrl(sites, SiteProcess.STORE.port()),
                        "HOLDFAST_STORE_USERNAME",
                        SUPERUSER,
                        "HOLDFAST_STORE_PASSWORD",
                        secrets.get(Secrets.DATABASE)),
                site.url(FAILOVER_PORT));
    }

    private Map<String, Object> commonSettings(Site site) throws IOException {
        return commonSettings(site, "none");
    }

    private Map<String, Object> commonSettings(Site site, String cluster) throws IOException {
        List<Map<String, Object>> tokens = new ArrayList<>();
        for (String scope : List.of(Secrets.ADMIN, "service", "gateway")) {
            tokens.add(Services.tokenProperties(scope, secrets.hash(scope), scope));
        }
        tokens.addAll(DerivedTokens.of(secrets, cluster));
        return new HashMap<>(Map.of(
                "server.address", site.network().innerAddress(),
                "holdfast.services.region", urls(REGION_PORT),
                "holdfast.services.health", urls(HEALTH_PORT),
                "holdfast.services.failover", urls(FAILOVER_PORT),
                "holdfast.services.gateways", urls(CONTROL_PORT),
                "holdfast.access.tokens", tokens));
    }

    static String regionDeclaration(List<Site> sites, String displayName) {
        return JSON.writeValueAsString(Map.of(
                "displayName",
                displayName,
                "zones",
                sites.stream().map(Site::zone).toList()));
    }

    String databaseDeclaration() {
        Map<String, Object> declaration = new HashMap<>(Map.of(
                "type", "POSTGRESQL",
                "listeners", Map.of("readWrite", LISTENER_PORT),
                "nodes", nodes(SiteProcess.DATABASE)));
        options.backupRepository()
                .ifPresent(directory ->
                        declaration.put("backup", Map.of("repository", Map.of("directory", directory.toString()))));
        return JSON.writeValueAsString(declaration);
    }

    String httpDeclaration() {
        return JSON.writeValueAsString(Map.of(
                "routes", List.of(Map.of("host", "*", "pathPrefix", "/")),
                "check", Map.of("type", "HTTP", "path", "/health"),
                "nodes", nodes(SiteProcess.HTTP_NODE)));
    }

    private List<Map<String, String>> nodes(SiteProcess process) {
        List<Map<String, String>> nodes = new ArrayList<>();
        for (Site site : sites) {
            Map<String, String> node = new HashMap<>();
            node.put("id", process.nameIn(site.number()));
            node.put("region", REGION);
            node.put("zone", site.zone());
            node.put("address", site.address(process.port()));
            if (process != SiteProcess.HTTP_NODE) {
                node.put("agent", site.address(agentPort(process)));
            }
            nodes.add(node);
        }
        return nodes;
    }

    static String jdbcUrl(List<Site> hosts, int port) {
        return hosts.stream()
                .map(site -> site.address(port))
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/postgres"));
    }

    private List<String> urls(int port) {
        return sites.stream().map(site -> site.url(port)).toList();
    }

    private static int agentPort(SiteProcess process) {
        return process == SiteProcess.STORE ? 9401 : 9400;
    }
}
