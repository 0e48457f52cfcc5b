package dev.holdfast.benchmarks;

import dev.holdfast.api.access.Scope;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The packaged programs of one commit.
 *
 * @param home the root of the source tree
 * @param scopes the token scopes for the requests of a benchmark and of the control services
 * @param formerNames the API names that differ in this commit, by their current name
 */
public record Build(Path home, List<String> scopes, Map<String, String> formerNames) {

    /** The default baseline, whose API had other names. */
    public static final String BASELINE = "f399b9d7";

    /** The control services, in startup order. */
    public static final List<String> SERVICES = List.of(Services.REGION, Services.HEALTH, Services.FAILOVER);

    public static Build current() {
        return withCurrentApi(Path.of(System.getProperty("holdfast.home", ".")).toAbsolutePath());
    }

    private static Build withCurrentApi(Path home) {
        return new Build(home, List.of(Scope.ADMIN.name(), Scope.SERVICE.name()), Map.of());
    }

    /** Builds the commit in a subdirectory of {@code cache}, unless an earlier run has done so. */
    static Build baseline(Path cache, String commit) throws IOException, InterruptedException {
        Path home = Files.createDirectories(cache.resolve(commit)).toAbsolutePath();
        Path marker = home.resolve("built-with-quickstart");
        if (!Files.exists(marker)) {
            System.out.println("building " + commit + " in " + home);
            String repository = current().home().toString();
            run(home, "git", "-C", repository, "archive", "-o", home + "/source.tar", commit);
            run(home, "tar", "-xf", "source.tar");
            run(
                    home,
                    "./mvnw",
                    "-B",
                    "-q",
                    "-Dquick",
                    "-DskipTests",
                    "-pl",
                    String.join(",", String.join(",", SERVICES), Services.GATEWAY, Services.AGENT, Services.LAUNCHER),
                    "-am",
                    "package");
            Files.createFile(marker);
        }
        if (!commit.equals(BASELINE)) {
            return withCurrentApi(home);
        }
        return new Build(
                home,
                List.of("service"),
                Map.of(
                        "acceptedToken", "accepted",
                        "effective", "inForce",
                        "fencingToken", "number",
                        "guaranteed", "claimed",
                        "knownState", "known"));
    }

    /** Returns this commit's name for a JSON field or query parameter. */
    public String name(String current) {
        return formerNames.getOrDefault(current, current);
    }

    /** Returns the declaration of a PostgreSQL cluster. Before ADR 62, its settings were nested and it had no type. */
    public Map<String, Object> postgresCluster(Object failover, List<Object> nodes) {
        return Files.exists(home.resolve("docs/adr/0062-cluster-types.md"))
                ? Map.of("type", "POSTGRESQL", "failover", failover, "nodes", nodes)
                : Map.of("postgresql", Map.of("failover", failover), "nodes", nodes);
    }

    private static void run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output);
        }
    }
}
