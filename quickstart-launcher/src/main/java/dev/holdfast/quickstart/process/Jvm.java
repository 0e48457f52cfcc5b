package dev.holdfast.quickstart.process;

import java.nio.file.Path;
import java.util.List;

/**
 * Common settings for the quickstart's Java processes. They use the launcher's JDK, and are tuned for low memory use
 * and fast startup.
 */
public final class Jvm {

    /** Uses a single-threaded collector, because a dozen JVMs share one small machine. */
    public static final List<String> COMMON_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private Jvm() {}

    public static String executable() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
