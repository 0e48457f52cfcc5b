package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.port.PortCheck;
import dev.holdfast.quickstart.port.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.json.JsonMapper;

/** A quickstart launched through its script, with methods that inject faults into its processes. */
public final class RunningQuickstart implements AutoCloseable {

    /** Only guards against a hung launcher. The launcher itself exits when its processes stop making progress. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(20);

    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration FIRST_BACKUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern READY = Pattern.compile(
            "ready: gateway=(?<gateway>\\S+) control=(?<control>\\S+) token=(?<token>\\S+) data=(?<data>.+)");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Process launcher;
    private final Ports ports;
    private final Matcher ready;
    private final List<String> output;

    private RunningQuickstart(Process launcher, Ports ports, Matcher ready, List<String> output) {
        this.launcher = launcher;
        this.ports = ports;
        this.ready = ready;
        this.output = output;
    }

    /**
     * Starts a topology with one process per service: {@code --regions 1}, unless {@code more} has that option.
     *
     * @param extraArguments arguments of the script
     */
    public static RunningQuickstart start(Path dataDirectory, Ports ports, String... extraArguments)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(extraArguments));
        if (!arguments.contains("--regions")) {
            arguments.addAll(List.of("--regions", "1"));
        }
        return startDefault(dataDirectory, ports, arguments.toArray(String[]::new));
    }

    /** Starts the script with its own defaults, apart from the arguments in {@code extraArguments}. */
    static RunningQuickstart startDefault(Path dataDirectory, Ports ports, String... extraArguments)
            throws IOException, InterruptedException {
        return startDefault(dataDirectory, ports, Map.of(), extraArguments);
    }

    /** Like {@link #startDefault(Path, Ports, String...)}, with additional environment variables. */
    static RunningQuickstart startDefault(
            Path dataDirectory, Ports ports, Map<String, String> environment, String... extraArguments)
            throws IOException, InterruptedException {
        ProcessBuilder command = command(dataDirectory, ports, extraArguments);
        command.environment().putAll(environment);
        return launch(command, ports);
    }

    /** Starts the default topology with all of its processes in the control group. */
    static RunningQuickstart startIn(CpuLimit limit, Path dataDirectory) throws IOException, InterruptedException {
        Ports ports = freePorts();
        // Dumping the class archives only serves the next start.
        ProcessBuilder command = command(dataDirectory, ports, "--no-caches");
        return launch(command.command(limit.wrap(command.command())), ports);
    }

    /** Starts the script of the source tree at {@code home}, which must have been built. */
    public static RunningQuickstart startFrom(Path home, Path dataDirectory, List<String> extraArguments)
            throws IOException, InterruptedException {
        Ports ports = freePorts();
        ProcessBuilder command = command(dataDirectory, ports, extraArguments.toArray(String[]::new));
        command.command().set(0, home.resolve("quickstart").toString());
        return launch(command, ports);
    }

    /** Waits until the first start has finished dumping its class archives, which occupies a CPU. */
    public void awaitClassArchives() {
        await("the class archives are dumped")
                .atMost(ARCHIVE_TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .during(Duration.ofSeconds(2))
                .until(() -> launcher.descendants()
                        .noneMatch(process ->
                                process.info().commandLine().orElse("").contains("-Xshare:dump")));
    }

    private static RunningQuickstart launch(ProcessBuilder command, Ports ports)
            throws IOException, InterruptedException {
        Process launcher =
                command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        CompletableFuture<Matcher> ready = new CompletableFuture<>();
        List<String> output = new CopyOnWriteArrayList<>();
        // Reading a pipe blocks a virtual thread's carrier, so two readers would starve a two-core machine.
        Thread.ofPlatform()
                .daemon()
                .name("quickstart-output")
                .start(() -> readOutput(launcher.getInputStream(), output, ready));
        Runtime.getRuntime().addShutdownHook(new Thread(launcher::destroy)); // In case the JVM exits before close().
        try {
            RunningQuickstart quickstart = new RunningQuickstart(
                    launcher, ports, ready.get(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS), output);
            // The commit that benchmarks compare with has no backups.
            boolean currentBuild = Path.of(command.command().getFirst()).equals(home().resolve("quickstart"));
            if (currentBuild && !command.command().contains("--no-database")) {
                quickstart.awaitFirstBackup();
            }
            return quickstart;
        } catch (TimeoutException | ExecutionException e) {
            launcher.destroy();
            launcher.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            throw new IOException("the quickstart did not start", e);
        }
    }

    /**
     * Keeps the first backup, with its checkpoint and WAL switches, out of the tests' measurements. A missing backup
     * fails only the tests that need one.
     */
    private void awaitFirstBackup() {
        try {
            control().awaitOperation("BACKUP", backup -> backup.hasNonNull("endedAt"), FIRST_BACKUP_TIMEOUT);
        } catch (ConditionTimeoutException e) {
            System.out.println("quickstart | " + e.getMessage());
        }
    }

    private static ProcessBuilder command(Path dataDirectory, Ports ports, String... extraArguments) {
        ProcessBuilder command =
                command("--no-build", "--data-dir", dataDirectory.toString(), "--port-offset", "" + ports.offset());
        command.command().addAll(List.of(extraArguments));
        return command;
    }

    /** Returns a builder that runs the script with these arguments. */
    static ProcessBuilder command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(home().resolve("quickstart").toString());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(Path.of("/").toFile());
    }

    /** Returns the root of the repository. */
    public static Path home() {
        return Path.of(System.getProperty("holdfast.home", ".."))
                .toAbsolutePath()
                .normalize();
    }

    /**
     * Finds an offset at which all ports are currently free. The step exceeds the port range of one quickstart.
     * Otherwise, the port of another quickstart's stopped service would appear to be free.
     */
    public static Ports freePorts() throws IOException {
        for (int offset = 11_000; offset <= 21_000; offset += 2_000) {
            Ports ports = new Ports(offset);
            if (PortCheck.findBusy(ports).isEmpty()) {
                return ports;
            }
        }
        throw new IOException("every port offset has a port in use");
    }

    private static void readOutput(InputStream output, List<String> captured, CompletableFuture<Matcher> ready) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8))) {
            lines.lines().forEach(line -> {
                System.out.println("quickstart | " + line);
                captured.add(line);
                Matcher matcher = READY.matcher(line);
                if (matcher.matches()) {
                    ready.complete(matcher);
                }
            });
        } catch (IOException | UncheckedIOException e) {
            ready.completeExceptionally(e);
        }
        ready.completeExceptionally(new IOException("the quickstart exited without printing its \"ready:\" line"));
    }

    public String gateway() {
        return ready.group("gateway");
    }

    /** Returns the gateway URL of a region in a multi-region topology. Regions are numbered from 1. */
    public String regionalGateway(int number) {
        return "http://127.0.0.1:" + ports.regionalGateway(number);
    }

    /** Returns the lines that the quickstart prints when it is ready. */
    List<String> closingMessage() {
        await("the closing message is printed")
                .until(() -> output.stream().anyMatch(line -> line.startsWith("Ctrl-C")));
        return List.copyOf(output);
    }

    /** Returns the commands that the quickstart prints for users to paste into a terminal. */
    List<String> suggestedCommands() {
        return closingMessage().stream()
                .filter(line -> line.startsWith(" "))
                .map(String::strip)
                .toList();
    }

    /** Returns an operator's access token. */
    public String token() {
        return ready.group("token");
    }

    Path data() {
        return Path.of(ready.group("data"));
    }

    /** Returns the URL of the console. */
    String console() {
        return ready.group("control") + "/";
    }

    public ControlApi control() {
        return new ControlApi(ready.group("control"), token());
    }

    Ports ports() {
        return ports;
    }

    Process launcher() {
        return launcher;
    }

    /** Returns the direct URL of a sample node. */
    public String node(String name) {
        return "http://127.0.0.1:" + ports.node(Integer.parseInt(name.substring("node-".length())));
    }

    /** Returns the addresses of the database, both through the gateway and direct. */
    public WriteTraffic.Target database() {
        Map<String, WriteTraffic.Server> servers = new LinkedHashMap<>();
        for (int number = 1; number <= Ports.DATABASE_NODES; number++) {
            servers.put(
                    "db-" + number,
                    new WriteTraffic.Server(
                            InetSocketAddress.createUnresolved("127.0.0.1", ports.database(number)), Optional.empty()));
        }
        return new WriteTraffic.Target(
                InetSocketAddress.createUnresolved("127.0.0.1", ports.databaseReadWrite()),
                servers,
                secret("database"));
    }

    /** Opens a superuser session on a database of the store's server. */
    public Connection connectToStore(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + ports.postgres() + "/" + database,
                "postgres",
                secret(Secrets.POSTGRES_SUPERUSER));
    }

    public DatabaseControl databaseControl() {
        return new DatabaseControl(control());
    }

    public DatabaseNode databaseNode(String name) {
        return new DatabaseNode(() -> pid(name), data().resolve(name).resolve("data"));
    }

    String secret(String name) {
        try {
            return JSON.readTree(Files.readString(data().resolve("secrets.json")))
                    .path(name)
                    .asString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the PIDs currently in {@code processes.json}, by process name. */
    public Map<String, Long> processes() {
        try {
            Map<String, Long> processes = new LinkedHashMap<>();
            JSON.readTree(Files.readString(data().resolve("processes.json")))
                    .forEach(entry -> processes.put(
                            entry.path("name").asString(), entry.path("pid").asLong()));
            return processes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Optional<Long> pid(String name) {
        return Optional.ofNullable(processes().get(name));
    }

    public void kill(String name) throws IOException, InterruptedException {
        signal("KILL", pid(name).orElseThrow());
    }

    /** Freezes the process to simulate a hung machine. Its port still accepts connections. */
    public void freeze(String name) throws IOException, InterruptedException {
        signal("STOP", pid(name).orElseThrow());
    }

    public void thaw(String name) throws IOException, InterruptedException {
        signal("CONT", pid(name).orElseThrow());
    }

    /** Stops a process until {@link #startProcess} is called. */
    public void stopProcess(String name) throws IOException, InterruptedException {
        callHook("/processes/" + name + "/stop");
    }

    public void startProcess(String name) throws IOException, InterruptedException {
        callHook("/processes/" + name + "/start");
    }

    public void restart(String name) throws IOException, InterruptedException {
        callHook("/nodes/" + name + "/restart");
    }

    /** Kills all processes of a region at once, to simulate a power loss. */
    void killRegion(String region) throws IOException, InterruptedException {
        callHook("/regions/" + region + "/kill");
    }

    void startRegion(String region) throws IOException, InterruptedException {
        callHook("/regions/" + region + "/start");
    }

    private void callHook(String path) throws IOException, InterruptedException {
        Http.post("http://127.0.0.1:" + ports.restartHook() + path + "?token=" + secret("restart-hook"));
    }

    /** Waits until the process is running with a different PID. */
    public void awaitRestarted(String name, long previousPid) {
        await(name + " has restarted")
                .atMost(Duration.ofMinutes(2))
                .until(() -> pid(name).filter(pid -> pid != previousPid).isPresent());
    }

    public static void signal(String signal, long pid) throws IOException, InterruptedException {
        int result = new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, Long.toString(pid))
                .inheritIO()
                .start()
                .waitFor();
        if (result != 0) {
            throw new IOException("could not send SIG" + signal + " to process " + pid);
        }
    }

    /** Stops the quickstart with SIGTERM and returns its exit code. */
    int stop() throws InterruptedException {
        launcher.destroy();
        if (!launcher.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            launcher.destroyForcibly();
            throw new AssertionError("the quickstart did not exit within " + STOP_TIMEOUT);
        }
        return launcher.exitValue();
    }

    @Override
    public void close() {
        try {
            if (launcher.isAlive()) {
                stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the gateway port that routes to the database's standbys. */
    public int databaseReadOnlyPort() {
        return ports.databaseReadOnly();
    }
}
