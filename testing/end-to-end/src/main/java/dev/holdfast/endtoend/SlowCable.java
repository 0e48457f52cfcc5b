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
 * A cable between two devices of this machine that can take its time: each frame is held back for as long as chance has it. Needs
 * the programs {@code vde_switch} and {@code wirefilter}, and root.
 */
public final class SlowCable implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofSeconds(10);

    private static final Duration LOOK_PAUSE = Duration.ofMillis(20);

    /** More than the filter's greeting, or its answer to one command. */
    private static final int ANSWER_BYTES = 1024;

    private final List<Process> processes = new ArrayList<>();
    private final Path control;

    private SlowCable(Path control) {
        this.control = control;
    }

    /** What lacks for one on this machine; empty when nothing does. */
    public static Optional<String> obstacle() {
        return Stream.of("vde_switch", "wirefilter").allMatch(SlowCable::isInstalled)
                ? Optional.empty()
                : Optional.of("networks can't be made slow here: apt-get install vde-switch vde-wirefilter");
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/bin", "/usr/local/bin").anyMatch(folder -> Files.exists(Path.of(folder, program)));
    }

    /** How long the way there and back takes, at least and at most; each direction has half of it, drawn anew for each frame. */
    public record Latency(Duration least, Duration most) {

        /** As the filter is told: the middle and how far from it, in milliseconds and one way. */
        private String oneWay() {
            double middle = (least.toNanos() + most.toNanos()) / 4.0 / 1_000_000;
            double variation = (most.toNanos() - least.toNanos()) / 4.0 / 1_000_000;
            return String.format(Locale.ROOT, "%.3f+%.3f", middle, variation);
        }
    }

    /**
     * Makes both devices; either may be taken to another network. Nothing is held back yet.
     *
     * @param folder for what the programs write, and their socket
     */
    static SlowCable between(String device, String other, Path folder) throws IOException {
        SlowCable cable = new SlowCable(folder.resolve(device + ".control"));
        try {
            Path hub = folder.resolve(device + ".hub");
            cable.run(folder, "vde_switch", "--hub", "--tap", device, "--sock", hub.toString());
            cable.await(device, folder);
            cable.run(folder, "wirefilter", "-v", hub + ":tap://" + other, "-M", cable.control.toString());
            cable.await(other, folder);
            return cable;
        } catch (IOException e) {
            cable.close();
            throw e;
        }
    }

    /** Holds frames back from now on. */
    void slow(Latency latency) throws IOException {
        try (SocketChannel filter = SocketChannel.open(UnixDomainSocketAddress.of(control))) {
            ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES);
            filter.read(answer); // It greets first.
            filter.write(ByteBuffer.wrap(("delay " + latency.oneWay() + "\n").getBytes(StandardCharsets.UTF_8)));
            answer.clear();
            filter.read(answer);
            String told = new String(answer.array(), 0, answer.position(), StandardCharsets.UTF_8);
            if (!told.contains("Success")) {
                throw new IOException("the cable can't be made slow: " + told.strip());
            }
        }
    }

    /** Both end when their input does, which stays open as long as this process lives. */
    private void run(Path folder, String... command) throws IOException {
        Path log = folder.resolve(command[0] + ".log");
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
    }

    private void await(String device, Path folder) throws IOException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!Files.exists(Path.of("/sys/class/net", device))) {
            if (System.nanoTime() - deadline > 0 || !processes.getLast().isAlive()) {
                throw new IOException("there is no device " + device + "; see " + folder);
            }
            try {
                TimeUnit.NANOSECONDS.sleep(LOOK_PAUSE.toNanos());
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
