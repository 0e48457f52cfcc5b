package dev.holdfast.benchmarks.soak;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import dev.holdfast.benchmarks.ResidentMemory;
import dev.holdfast.benchmarks.soak.UsageHistory.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import jdk.management.VirtualThreadSchedulerMXBean;

/** Reads the resource usage of another local JVM through JMX and {@code /proc}. Linux only. */
final class ResourceUsageReader implements AutoCloseable {

    private final String name;
    private final ProcessHandle process;
    private final JMXConnector connector;
    private final MemoryMXBean memory;
    private final ThreadMXBean threads;
    private final VirtualThreadSchedulerMXBean scheduler;

    private ResourceUsageReader(String name, ProcessHandle process, JMXConnector connector) throws IOException {
        this.name = name;
        this.process = process;
        this.connector = connector;
        MBeanServerConnection beans = connector.getMBeanServerConnection();
        this.memory = ManagementFactory.getPlatformMXBean(beans, MemoryMXBean.class);
        this.threads = ManagementFactory.getPlatformMXBean(beans, ThreadMXBean.class);
        this.scheduler = ManagementFactory.getPlatformMXBean(beans, VirtualThreadSchedulerMXBean.class);
    }

    @SuppressWarnings("BanJNDI") // The address comes from the local JVM that was just attached.
    static ResourceUsageReader of(String name, ProcessHandle jvm) throws IOException, AttachNotSupportedException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(jvm.pid()));
        try {
            JMXServiceURL address = new JMXServiceURL(machine.startLocalManagementAgent());
            return new ResourceUsageReader(name, jvm, JMXConnectorFactory.connect(address));
        } finally {
            machine.detach();
        }
    }

    /** Runs a full GC and returns the remaining usage. */
    Map<Series, Long> read() throws IOException {
        memory.gc();
        List<String> files = openFiles();
        // A burst starts carrier threads up to the scheduler's parallelism. Only more than that can be a leak.
        int carriers = Math.min(scheduler.getPoolSize(), scheduler.getParallelism());
        return Map.of(
                new Series(name, Resource.HEAP), memory.getHeapMemoryUsage().getUsed(),
                new Series(name, Resource.RESIDENT), ResidentMemory.of(process),
                new Series(name, Resource.THREADS), (long) threads.getThreadCount() - carriers,
                new Series(name, Resource.FILES), (long) files.size(),
                new Series(name, Resource.CONNECTIONS),
                        files.stream()
                                .filter(file -> file.startsWith("socket:"))
                                .count());
    }

    private List<String> openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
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
