package dev.holdfast.benchmarks;

import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The packaged programs of one commit.
 *
 * @param home the root of the source tree
 */
public record Build(Path home) {

    /** The control services, in startup order. */
    public static final List<String> SERVICES = List.of(Services.REGION, Services.HEALTH, Services.FAILOVER);

    /** The quickstart does not start unless all of these are built. Version 0.1.0 has no control plane module. */
    private static final List<String> QUICKSTART_MODULES = List.of(
            Services.CONTROL_PLANE,
            Services.REGION,
            Services.HEALTH,
            Services.FAILOVER,
            Services.GATEWAY,
            Services.AGENT,
            Services.LAUNCHER,
            "cli");

    public static Build current() {
        return new Build(Path.of(System.getProperty("holdfast.home", ".")).toAbsolutePath());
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
            String modules = QUICKSTART_MODULES.stream()
                    .filter(module -> Files.isDirectory(home.resolve(module)))
                    .collect(Collectors.joining(","));
            run(home, "./mvnw", "-B", "-q", "-Dmaven.test.skip=true", "-pl", modules, "-am", "package");
            Files.createFile(marker);
        }
        return new Build(home);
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
