package dev.holdfast.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A network namespace connected to the host by a single link. To the processes in it, it is a separate machine.
 * Requires Linux, root and {@code ip}.
 */
public final class NetworkNamespace implements AutoCloseable {

    /** An unused MAC address. Frames sent to it are dropped silently, as they are behind a failed switch. */
    private static final String BLACKHOLE_MAC = "02:00:00:00:00:01";

    /** A next hop that resolves to {@link #BLACKHOLE_MAC}. A blackhole route would report an error to the sender. */
    private static final String BLACKHOLE_ROUTER = "169.254.0.1";

    private static final String INNER_DEVICE = "eth0";

    /** Closed by a shutdown hook. Otherwise, namespaces would remain on the host when a signal terminates the JVM. */
    private static final Set<NetworkNamespace> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(NetworkNamespace::closeAtExit)));
    }

    private final String name;
    private final String outerDevice;
    private final String outerAddress;
    private final String innerAddress;
    private Optional<DelayedLink> delayedLink = Optional.empty();

    private NetworkNamespace(int number) {
        long process = ProcessHandle.current().pid();
        this.name = "holdfast-" + process + "-" + number;
        this.outerDevice = "hf" + process + "-" + number; // At most 15 characters.
        // The private subnet depends on the PID, so that concurrent test runs do not collide.
        String network = "10." + (128 + process % 128) + "." + number;
        this.outerAddress = network + ".1";
        this.innerAddress = network + ".2";
    }

    /** Returns why namespaces cannot be created on this machine, or empty if they can. */
    public static Optional<String> unavailableReason() {
        try {
            create(255).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot create a network namespace (" + e.getMessage()
                    + "); run as root on Linux, after apt-get install iproute2");
        }
    }

    /**
     * Creates a namespace.
     *
     * @param number unique within this process, from 1 to 254
     */
    public static NetworkNamespace create(int number) throws IOException {
        return create(number, NetworkNamespace::connect);
    }

    /**
     * Creates a namespace that supports {@link #setLatency}.
     *
     * @param directory directory for the files of the link's helper programs
     */
    public static NetworkNamespace createWithDelayedLink(int number, Path directory) throws IOException {
        return create(number, namespace -> namespace.connect(directory));
    }

    private interface LinkSetup {
        void connect(NetworkNamespace namespace) throws IOException;
    }

    private static NetworkNamespace create(int number, LinkSetup linkSetup) throws IOException {
        NetworkNamespace namespace = new NetworkNamespace(number);
        ip("netns", "add", namespace.name);
        OPEN.add(namespace);
        try {
            linkSetup.connect(namespace);
            namespace.configure();
        } catch (IOException e) {
            namespace.close();
            throw e;
        }
        return namespace;
    }

    private void connect() throws IOException {
        ip("link", "add", outerDevice, "type", "veth", "peer", "name", INNER_DEVICE, "netns", name);
    }

    private void connect(Path directory) throws IOException {
        String device = outerDevice + "i";
        delayedLink = Optional.of(DelayedLink.between(device, outerDevice, directory));
        ip("link", "set", device, "netns", name, "name", INNER_DEVICE);
    }

    private void configure() throws IOException {
        ip("address", "add", outerAddress + "/30", "dev", outerDevice);
        ip("link", "set", outerDevice, "up");
        ip("-n", name, "address", "add", innerAddress + "/30", "dev", INNER_DEVICE);
        ip("-n", name, "link", "set", "lo", "up");
        ip("-n", name, "link", "set", INNER_DEVICE, "up");
        ip("-n", name, "route", "add", "default", "via", outerAddress);
        // Forward packets from this namespace to the host's other networks. Other interfaces still do not forward.
        Files.writeString(Path.of("/proc/sys/net/ipv4/conf", outerDevice, "forwarding"), "1");
    }

    /** Sets the round-trip time between the host and the namespace. */
    public void setLatency(DelayedLink.Latency latency) throws IOException {
        delayedLink
                .orElseThrow(
                        () -> new IllegalStateException("namespace " + name + " was created without a delayed link"))
                .setLatency(latency);
    }

    /** Returns the host's address as seen from the namespace. */
    public String outerAddress() {
        return outerAddress;
    }

    /** Returns the namespace's address as seen from the host. */
    public String innerAddress() {
        return innerAddress;
    }

    /** Returns the prefix that runs a command in the namespace. */
    public List<String> commandPrefix() {
        return List.of("ip", "netns", "exec", name);
    }

    /** Starts dropping all packets in both directions. */
    public void partition() throws IOException {
        ip("neighbour", "replace", innerAddress, "lladdr", BLACKHOLE_MAC, "dev", outerDevice, "nud", "permanent");
        ip(
                "-n",
                name,
                "neighbour",
                "replace",
                outerAddress,
                "lladdr",
                BLACKHOLE_MAC,
                "dev",
                INNER_DEVICE,
                "nud",
                "permanent");
    }

    /** Ends the partition. */
    public void heal() throws IOException {
        ip("neighbour", "delete", innerAddress, "dev", outerDevice);
        ip("-n", name, "neighbour", "delete", outerAddress, "dev", INNER_DEVICE);
    }

    /** Starts dropping the packets to another namespace. The opposite direction and the host are not affected. */
    public void dropPacketsTo(NetworkNamespace other) throws IOException {
        ip("-n", name, "neighbour", "replace", BLACKHOLE_ROUTER, "lladdr", BLACKHOLE_MAC, "dev", INNER_DEVICE);
        ip("-n", name, "route", "replace", other.innerAddress, "via", BLACKHOLE_ROUTER, "dev", INNER_DEVICE, "onlink");
    }

    /** Undoes every {@link #dropPacketsTo}. */
    public void restoreRoutes() throws IOException {
        ip("-n", name, "route", "flush", "via", BLACKHOLE_ROUTER);
    }

    /** Suspends the processes in these namespaces with one command. One that is forked meanwhile is suspended next. */
    public static void freezeProcesses(List<NetworkNamespace> namespaces) throws IOException {
        Set<String> frozen = new HashSet<>();
        while (true) {
            List<String> pids = new ArrayList<>();
            for (NetworkNamespace namespace : namespaces) {
                ip("netns", "pids", namespace.name).lines().filter(frozen::add).forEach(pids::add);
            }
            if (pids.isEmpty()) {
                return;
            }
            // A process may have exited since it was listed.
            SystemCommand.run("sh", "-c", "kill -s STOP " + String.join(" ", pids) + " || true");
        }
    }

    /** Kills every process in the namespace, including those that are forked meanwhile. */
    public void killProcesses() throws IOException {
        for (String pids = ip("netns", "pids", name); !pids.isBlank(); pids = ip("netns", "pids", name)) {
            pids.lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    /**
     * Runs the task on a thread in the namespace and waits for it. A connection stays in the namespace in which it was
     * opened, whichever thread uses it.
     */
    <T> T callInside(Callable<T> work) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(() -> {
            NamespaceSwitcher.enter(Path.of("/run/netns", name));
            return work.call();
        });
        Thread.ofPlatform().name("inside-" + name).start(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IOException("task failed in namespace " + name + ": " + e.getCause(), e);
        }
    }

    private void closeAtExit() {
        try {
            close();
        } catch (IOException e) {
            System.err.println("could not delete network namespace " + name + ": " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        if (!OPEN.remove(this)) {
            return;
        }
        delayedLink.ifPresent(DelayedLink::close);
        try {
            if (Files.exists(Path.of("/sys/class/net", outerDevice))) {
                ip("link", "delete", outerDevice); // An open socket in the namespace would keep it alive.
            }
        } finally {
            ip("netns", "delete", name);
        }
    }

    private static String ip(String... arguments) throws IOException {
        return SystemCommand.run("ip", arguments);
    }
}
