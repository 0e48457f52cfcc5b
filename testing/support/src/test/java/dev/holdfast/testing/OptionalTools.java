package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds the optional programs that tests need. A missing one skips the test, or fails it if {@code CI} is set. */
public final class OptionalTools {

    private OptionalTools() {}

    /** Returns pgBackRest from the {@code PATH}. */
    public static Path pgbackrest() {
        return require(
                onPath("pgbackrest").findFirst(),
                "pgBackRest 2.55 or later; run apt-get install pgbackrest on Debian 13");
    }

    /** Returns the SeaweedFS server from the {@code PATH}. */
    static Path seaweedFs() {
        return require(onPath("weed").findFirst(), "SeaweedFS; run micromamba install -c conda-forge seaweedfs");
    }

    /** Returns the directory of this PostgreSQL version in Debian's location or on the {@code PATH}. */
    public static Path postgresBinDir(int major) {
        return require(
                Stream.concat(Stream.of(Path.of("/usr/lib/postgresql/" + major + "/bin/postgres")), onPath("postgres"))
                        .filter(program ->
                                Files.isExecutable(program) && version(program).contains(") " + major + "."))
                        .findFirst()
                        .map(Path::getParent),
                "PostgreSQL " + major + "; run micromamba install -c conda-forge postgresql=" + major);
    }

    /** Returns the directory of a PostgreSQL 17 or 18 that has PostGIS, pgvector and pg_cron. */
    public static Path postgresWithExtensions(int major) {
        return require(
                Optional.ofNullable(System.getenv("HOLDFAST_TEST_EXTENSIONS"))
                        .map(directory -> Path.of(directory, Integer.toString(major), "bin"))
                        .filter(Files::isDirectory),
                "PostgreSQL extensions; run .ci/install-extensions DIRECTORY, and set HOLDFAST_TEST_EXTENSIONS to it");
    }

    /** Returns the executable files of this name, in the order of the {@code PATH}. */
    public static Stream<Path> onPath(String name) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable);
    }

    private static String version(Path program) {
        try (BufferedReader output =
                new ProcessBuilder(program.toString(), "--version").start().inputReader()) {
            return String.valueOf(output.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the tool. Skips the test if it is missing, or fails it if {@code CI} is set. */
    public static Path require(Optional<Path> found, String description) {
        if (found.isEmpty()) {
            String reason = "this test needs " + description;
            assertThat(System.getenv("CI")).as(reason).isNull();
            System.out.println("SKIPPED: " + reason);
            Assumptions.abort(reason);
        }
        return found.orElseThrow();
    }
}
