package dev.holdfast.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Describes the machine on which a benchmark runs. */
public final class MachineInfo {

    private static final Path RELEASE = Path.of("/etc/os-release");

    private static final Pattern NAME = Pattern.compile("(?m)^PRETTY_NAME=\"?([^\"\n]*)");

    private MachineInfo() {}

    /** Returns the processor count, memory, operating system and JDK version as text. */
    public static String describe() throws IOException {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return "%d processors, %d GiB, %s, JDK %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        Math.round((double) memory / (1 << 30)),
                        operatingSystem(),
                        Runtime.version());
    }

    private static String operatingSystem() throws IOException {
        String fallback = System.getProperty("os.name") + " " + System.getProperty("os.version");
        return Files.exists(RELEASE)
                ? NAME.matcher(Files.readString(RELEASE))
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(fallback)
                : fallback;
    }
}
