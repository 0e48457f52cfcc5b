package dev.holdfast.benchmarks.soak;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads the resource usage of another local JVM through JMX and {@code /proc}. Linux only. */
final class ResourceUsageReader implements AutoCloseable {

    private static final Pattern RESIDENT = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB");

    private static final int KIBIBYTE = 1024;

    private final Path process;
    private final JMXConnector connector;
    private final MemoryMXBean memory;
    private final ThreadMXBean threads;

    private ResourceUsageReader(Path process, JMXConnector connector) throws IOException {
        this.process = process;
        this.connector = connector;
        MBeanServerConnection beans = connector.getMBeanServerConnection();
        this.memory = ManagementFactory.getPlatformMXBean(beans, MemoryMXBean.class);
        this.threads = ManagementFactory.getPlatformMXBean(beans, ThreadMXBean.class);
    }

    @SuppressWarnings("BanJNDI") // The address comes from the local JVM that was just attached.
    static ResourceUsageReader of(ProcessHandle jvm) throws IOException, AttachNotSupportedException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(jvm.pid()));
        try {
            JMXServiceURL address = new JMXServiceURL(machine.startLocalManagementAgent());
            return new ResourceUsageReader(
                    Path.of("/proc", Long.toString(jvm.pid())), JMXConnectorFactory.connect(address));
        } finally {
            machine.detach();
        }
    }

    /** Runs a full GC and returns the remaining usage. */
    ResourceUsage read() throws IOException {
        memory.gc();
        List<String> files = openFiles();
        return new ResourceUsage(
                memory.getHeapMemoryUsage().getUsed(),
                resident(),
                threads.getThreadCount(),
                files.size(),
                files.stream().filter(file -> file.startsWith("socket:")).count());
    }

    private long resident() throws IOException {
        MatchResult found = RESIDENT.matcher(Files.readString(process.resolve("status")))
                .results()
                .findFirst()
                .orElseThrow();
        return Long.parseLong(found.group(1)) * KIBIBYTE;
    }

    private List<String> openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            return descriptors.flatMap(ResourceUsageReader::target).toList();
        }
    }

    private static Stream<String> target(Path descriptor) {
        try {
            return Stream.of(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException e) {
            return Stream.empty(); // Closed after it was listed.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
