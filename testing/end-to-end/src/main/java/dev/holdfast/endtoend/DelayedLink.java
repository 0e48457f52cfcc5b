package dev.holdfast.endtoend;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A link between two local network devices that can delay each frame by a random time. Requires {@code vde_switch},
 * {@code wirefilter} and root.
 */
public final class DelayedLink implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Larger than the filter's banner or its response to one command. */
    private static final int RESPONSE_BYTES = 1024;

    private final List<Process> processes = new ArrayList<>();
    private final Path controlSocket;

    private DelayedLink(Path controlSocket) {
        this.controlSocket = controlSocket;
    }

    /** Returns what is missing on this machine, or empty if nothing is. */
    public static Optional<String> unavailableReason() {
        return Stream.of("vde_switch", "wirefilter").allMatch(DelayedLink::isInstalled)
                ? Optional.empty()
                : Optional.of("cannot inject network latency; run apt-get install vde-switch vde-wirefilter");
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/bin", "/usr/local/bin").anyMatch(directory -> Files.exists(Path.of(directory, program)));
    }

    /**
     * Minimum and maximum round-trip time. Each direction gets half, chosen randomly for each frame.
     *
     * @param lossPercent the share of frames that are dropped in each direction
     */
    public record Latency(Duration min, Duration max, double lossPercent) {

        public Latency(Duration min, Duration max) {
            this(min, max, 0);
        }

        /** Returns the latency of each of two links that have this one in sequence. */
        public Latency halved() {
            return new Latency(min.dividedBy(2), max.dividedBy(2), lossPercent / 2);
        }

        /** Formats the one-way delay for {@code wirefilter}: the mean and the variation, in milliseconds. */
        private String oneWayDelay() {
            double middle = (min.toNanos() + max.toNanos()) / 4.0 / 1_000_000;
            double variation = (max.toNanos() - min.toNanos()) / 4.0 / 1_000_000;
            return String.format(Locale.ROOT, "%.3f+%.3f", middle, variation);
        }
    }

    /**
     * Creates both devices, initially without a delay. Either one can be moved to another namespace.
     *
     * @param directory directory for the logs and sockets of the helper programs
     */
    static DelayedLink between(String device, String other, Path directory) throws IOException {
        DelayedLink link = new DelayedLink(directory.resolve(device + ".control"));
        try {
            Path hub = directory.resolve(device + ".hub");
            link.startProcess(directory, "vde_switch", "--hub", "--tap", device, "--sock", hub.toString());
            link.awaitDevice(device, directory);
            link.startProcess(
                    directory, "wirefilter", "-v", hub + ":tap://" + other, "-M", link.controlSocket.toString());
            link.awaitDevice(other, directory);
            return link;
        } catch (IOException e) {
            link.close();
            throw e;
        }
    }

    /** Starts delaying frames. */
    void setLatency(Latency latency) throws IOException {
        configure("delay " + latency.oneWayDelay());
        configure("loss " + latency.lossPercent());
    }

    private void configure(String command) throws IOException {
        try (SocketChannel filter = SocketChannel.open(UnixDomainSocketAddress.of(controlSocket))) {
            readUntilPrompt(filter); // The banner.
            filter.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.UTF_8)));
            String message = readUntilPrompt(filter);
            if (!message.contains("Success")) {
                throw new IOException("wirefilter rejected \"" + command + "\": " + message.strip());
            }
        }
    }

    private static String readUntilPrompt(SocketChannel filter) throws IOException {
        ByteBuffer response = ByteBuffer.allocate(RESPONSE_BYTES);
        String text = "";
        while (!text.contains("VDEwf$") && filter.read(response) > 0) {
            text = new String(response.array(), 0, response.position(), StandardCharsets.UTF_8);
        }
        return text;
    }

    /** Both programs exit when their standard input closes, which happens when this process exits. */
    private void startProcess(Path directory, String... command) throws IOException {
        Path log = directory.resolve(command[0] + ".log");
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
    }

    private void awaitDevice(String device, Path directory) throws IOException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!Files.exists(Path.of("/sys/class/net", device))) {
            if (System.nanoTime() - deadline > 0 || !processes.getLast().isAlive()) {
                throw new IOException("network device " + device + " was not created; see the logs in " + directory);
            }
            try {
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
    }

    @Override
    public void close() {
        processes.reversed().forEach(Process::destroy);
        try {
            for (Process process : processes) {
                process.waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
