package dev.holdfast.quickstart;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.demo.Demo;
import dev.holdfast.quickstart.port.PortCheck;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.OrphanedProcesses;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProgressClock;
import dev.holdfast.quickstart.region.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The quickstart launcher. Exits with 0 after a clean stop, including Ctrl-C and SIGTERM, with 1 if startup fails, and
 * with 2 for invalid arguments. The demo exits with 0 only if it has completed and nothing was lost.
 */
@Command(name = "./quickstart")
public final class Quickstart {

    /** The root of the repository, set by the script that starts the launcher. */
    private static final String HOME_PROPERTY = "holdfast.home";

    private static final int EXIT_FAILURE = 1;

    private static final int EXIT_USAGE = 2;

    private static final int SECRET_BYTES = 32;

    @Option(names = "demo")
    private boolean demo;

    @Option(names = "--port-offset", paramLabel = "N")
    private int portOffset;

    @Option(names = "--data-dir", paramLabel = "DIR")
    private @Nullable Path dataDirectory;

    @Option(names = "--no-database")
    private boolean noDatabase;

    @Option(names = "--ha-store")
    private boolean haStore;

    @Option(names = "--no-caches")
    private boolean noCaches;

    @Option(names = "--regions", paramLabel = "N")
    private @Nullable Integer regions;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true)
    private boolean help;

    private final AtomicInteger exitCode = new AtomicInteger();

    /**
     * Starts the quickstart, and blocks until a signal ends the process. {@code --help} lists the arguments.
     *
     * @throws InterruptedException if the main thread is interrupted during or after startup
     */
    public static void main(String[] arguments) throws InterruptedException {
        Quickstart quickstart = new Quickstart();
        int result = quickstart.start(arguments);
        if (result >= 0) {
            quickstart.exitCode.set(result);
            System.exit(result);
        }
        new CountDownLatch(1).await(); // Blocks until a signal ends the process.
    }

    /** Returns the text of {@code --help}. The script prints the same file. */
    static String usage() throws IOException {
        try (InputStream text = Objects.requireNonNull(Quickstart.class.getResourceAsStream("usage.txt"))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the exit code, or -1 if everything has started and keeps running. */
    private int start(String[] arguments) throws InterruptedException {
        Ports ports;
        Layout layout;
        try {
            new CommandLine(this).parseArgs(arguments);
            ports = new Ports(portOffset);
            layout = new Layout(regions == null ? 1 : regions, !noDatabase, regions == null, haStore);
            if (demo && layout.isMultiRegion()) {
                throw new IllegalArgumentException("the demo does not support --regions 2");
            }
        } catch (ParameterException | IllegalArgumentException e) {
            System.err.println("quickstart: " + e.getMessage() + " (see ./quickstart --help)");
            return EXIT_USAGE;
        }
        try {
            if (help) {
                System.out.print(usage());
                return 0;
            }
            return start(ports, layout);
        } catch (IOException | SQLException | ProcessFailedException e) {
            System.err.println("quickstart: " + describe(e));
            return EXIT_FAILURE;
        } catch (RuntimeException e) {
            System.err.println("quickstart: internal error");
            e.printStackTrace();
            return EXIT_FAILURE;
        }
    }

    private int start(Ports ports, Layout layout)
            throws IOException, InterruptedException, SQLException, ProcessFailedException {
        Path home = Path.of(Objects.requireNonNull(
                System.getProperty(HOME_PROPERTY), "start the quickstart with the ./quickstart script"));
        ProgressPrinter progress = new ProgressPrinter(System.err, System::nanoTime);
        Path directory = Objects.requireNonNullElseGet(dataDirectory, () -> home.resolve(layout.defaultDirectory()));
        QuickstartDirectory data;
        try {
            data = QuickstartDirectory.open(directory);
        } catch (QuickstartDirectory.InUseException e) {
            if (demo) {
                return runDemo(directory);
            }
            throw e;
        }
        OrphanedProcesses.stop(data, progress::print);
        Optional<String> busy = PortCheck.findBusy(ports);
        if (busy.isPresent()) {
            System.err.println(busy.get());
            return EXIT_FAILURE;
        }
        requireBuilt(home);
        data.requireTopology(layout.launchCommand());
        QuickstartStack stack = new QuickstartStack(
                home,
                data,
                ports,
                layout,
                Quickstart::newSecret,
                () -> UUID.randomUUID().toString(),
                ProgressClock.ofDescendants(),
                progress);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(stack, progress), "stop"));
        if (demo) {
            exitCode.set(EXIT_FAILURE); // In case a signal ends the demo.
            progress.print("no quickstart is running, so one is started for the demo and stopped afterward");
            stack.start(!noCaches);
            return runDemo(data.root());
        }
        stack.start(!noCaches);
        System.out.println(stack.closingMessage());
        stack.declareDrPlan();
        stack.prepareNextStart();
        return -1;
    }

    /** Runs the demo on the quickstart that uses the data directory, and returns the exit code. */
    private static int runDemo(Path directory) throws IOException, InterruptedException, SQLException {
        Path urlFile = directory.resolve(QuickstartStack.CONTROL_URL_FILE);
        if (Files.notExists(urlFile)) {
            throw new IOException("the quickstart in " + directory + " is not ready yet; wait for its \"ready:\" line");
        }
        Secrets secrets = Secrets.open(directory.resolve(QuickstartStack.SECRETS_FILE), Quickstart::newSecret);
        Demo steps = new Demo(directory, URI.create(Files.readString(urlFile).strip()), secrets, System.out);
        return steps.run() ? 0 : EXIT_FAILURE;
    }

    private static void requireBuilt(Path home) throws ProcessFailedException {
        for (Path jar : QuickstartStack.requiredJars(home)) {
            if (!Files.exists(jar)) {
                throw new ProcessFailedException(jar + " is missing; start without --no-build to build it");
            }
        }
    }

    private void stop(QuickstartStack stack, ProgressPrinter progress) {
        // Read first, because stopping makes a startup that is still in progress fail.
        int result = exitCode.get();
        try {
            stack.stop();
            progress.print("stopped");
        } catch (IOException e) {
            progress.print("could not stop everything: " + describe(e));
            result = Math.max(result, EXIT_FAILURE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.out.flush();
        // A requested stop is a success, but the JVM would exit with the signal's code.
        Runtime.getRuntime().halt(result);
    }

    private static String describe(Exception e) {
        return Objects.requireNonNullElseGet(e.getMessage(), e::toString);
    }

    private static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }
}
