package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the units in {@code deploy/systemd} with {@code systemd-analyze verify}. Needs no running systemd. */
class SystemdUnitsIT {

    private static final Path ANALYZE = Path.of("/usr/bin/systemd-analyze");
    private static final Path UNITS = Path.of(System.getProperty("holdfast.home", ".."), "deploy", "systemd");
    private static final String MISSING = "systemd-analyze is missing; install it with: apt-get install systemd";

    private record Result(int exitCode, String output) {}

    @BeforeEach
    void requireSystemdAnalyze() {
        if (!"true".equals(System.getenv("CI"))) {
            assumeTrue(Files.isExecutable(ANALYZE), MISSING);
        }
        assertThat(ANALYZE).as(MISSING).isExecutable();
    }

    static List<Path> units() throws IOException {
        try (Stream<Path> files = Files.list(UNITS)) {
            return files.filter(file -> file.toString().endsWith(".service"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("units")
    void unitLoadsWithoutWarnings(Path unit, @TempDir Path directory) throws Exception {
        Result result = verify(unit, directory);

        assertThat(result.exitCode()).as(result.output()).isZero();
        // systemd 252 exits with 0 after ignoring an invalid directive. It can also warn about the host's own units.
        assertThat(result.output()).doesNotContain("holdfast");
    }

    @Test
    void reportsMisspelledDirective(@TempDir Path directory) throws Exception {
        Path unit = directory.resolve("holdfast@.service");
        String original = Files.readString(UNITS.resolve("holdfast@.service"));
        Files.writeString(unit, original.replace("ProtectHome=", "ProtectHouse="));

        assertThat(verify(unit, directory).output()).contains("holdfast", "ProtectHouse");
    }

    private static Result verify(Path unit, Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(ANALYZE.toString(), "verify", "--man=no", unit.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES))
                    .as("systemd-analyze finished")
                    .isTrue();
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }
}
