package dev.holdfast.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The wall clock of one simulated host, which a test can set while the host's processes run. It preloads libfaketime,
 * and changes neither the machine's clock, nor monotonic clocks, nor the times of files.
 */
public final class ShiftedClock {

    private final Path directory;
    private final Path library;

    /**
     * Creates a correct clock with its files in the directory. Skips the test if libfaketime is missing, or fails it if
     * {@code CI} is set.
     *
     * @throws IOException if the directory cannot be written
     */
    public ShiftedClock(Path directory) throws IOException {
        this.library = OptionalTools.require(findLibrary(), "libfaketime; run apt-get install libfaketime");
        this.directory = Files.createDirectories(directory);
        shift(Duration.ZERO);
    }

    /** Returns the thread-safe variant of libfaketime from Debian's location, or empty if it is not installed. */
    public static Optional<Path> findLibrary() {
        return Stream.of("x86_64", "aarch64")
                .map(machine -> Path.of("/usr/lib", machine + "-linux-gnu", "faketime", "libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /**
     * Sets the clock this many whole seconds ahead of the machine's, with immediate effect. A negative offset sets it
     * behind, and zero corrects it.
     *
     * @throws IOException if the offset cannot be written
     */
    public void shift(Duration offset) throws IOException {
        Path next = Files.writeString(
                directory.resolve("offset.new"), String.format(Locale.ROOT, "%+d\n", offset.toSeconds()));
        Files.move(next, directory.resolve("offset"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the environment variables with which a process and its children use this clock. */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "FAKETIME_TIMESTAMP_FILE", directory.resolve("offset").toString(),
                "FAKETIME_NO_CACHE", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "NO_FAKE_STAT", "1");
    }

    /**
     * Returns a directory with the same PostgreSQL programs, whose servers use this clock.
     *
     * @throws IOException if the programs cannot be listed, or the directory cannot be written
     */
    public Path postgresBinDir(Path original) throws IOException {
        Path binDir = Files.createDirectory(directory.resolve("bin"));
        String exports = environment().entrySet().stream()
                .map(variable -> "export " + variable.getKey() + "='" + variable.getValue() + "'\n")
                .collect(Collectors.joining());
        try (Stream<Path> programs = Files.list(original)) {
            for (Path program : programs.toList()) {
                Path wrapper = binDir.resolve(program.getFileName());
                if (program.endsWith("postgres") || program.endsWith("pg_ctl")) {
                    Files.writeString(wrapper, "#!/bin/sh\n" + exports + "exec '" + program + "' \"$@\"\n");
                    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
                } else {
                    Files.createSymbolicLink(wrapper, program);
                }
            }
        }
        return binDir;
    }
}
