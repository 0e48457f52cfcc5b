package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Common settings for the quickstart's Java processes. They use the launcher's JDK, and are tuned for low memory use
 * and fast startup.
 */
public final class Jvm {

    private static final Pattern LINUX_ONLY = Pattern.compile("TransparentHugePages|TrimNativeHeap");

    /** The options that every Holdfast process has in every kind of installation. */
    public static final List<String> COMMON_OPTIONS = options("common");

    private Jvm() {}

    /**
     * Returns the options in {@code deploy/jvm/NAME.options}, which the build copies into this jar.
     *
     * @throws UncheckedIOException if the jar cannot be read
     */
    public static List<String> options(String name) {
        boolean isLinux = "Linux".equals(System.getProperty("os.name"));
        try (InputStream file = Objects.requireNonNull(Jvm.class.getResourceAsStream("/" + name + ".options"), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("-")
                            && (isLinux || !LINUX_ONLY.matcher(line).find()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String executable() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
