package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.util.ArchUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Provides PostgreSQL binaries for tests. The embedded ones include only {@code initdb}, {@code postgres} and
 * {@code pg_ctl}.
 */
public final class TestPostgresBinaries {

    private static final Map<String, Path> UNPACKED = new HashMap<>();

    private static final String EMBEDDED = "embedded";

    private TestPostgresBinaries() {}

    public static Path binDir() throws IOException {
        return binDir(
                EMBEDDED,
                () -> DefaultPostgresBinaryResolver.INSTANCE.getPgBinary("Linux", System.getProperty("os.arch")));
    }

    /**
     * Returns Debian's newest version, which includes {@code pg_basebackup} and {@code pg_rewind}, or empty if none is
     * installed.
     */
    public static Optional<Path> installed() throws IOException {
        Path versions = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (Stream<Path> versionDirectories = Files.list(versions)) {
            return versionDirectories
                    .map(version -> version.resolve("bin"))
                    .filter(binDir -> Files.isExecutable(binDir.resolve("pg_rewind")))
                    .max(Comparator.naturalOrder());
        }
    }

    /** Like {@link #installed}, but skips the test if there is none, or fails it if {@code CI} is set. */
    public static Path installedOrSkip() throws IOException {
        Optional<Path> installed = installed();
        if (installed.isEmpty()) {
            skip("pg_rewind is not installed, so rewinds cannot be tested; run apt-get install postgresql");
        }
        return installed.orElseThrow();
    }

    /** Skips the test unless it runs as root, or fails it if {@code CI} is set. */
    public static void requireRoot() throws IOException {
        if (!isRoot()) {
            skip("this test must run as root");
        }
    }

    /** Skips the test, or fails it if {@code CI} is set. */
    public static void skip(String reason) {
        assertThat(System.getenv("CI")).as(reason).isNull();
        System.out.println("SKIPPED: " + reason);
        assumeTrue(false, reason);
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    /**
     * Returns the other major versions that the build fetches with {@code -Dpostgres.versions=all}. Empty without that
     * option.
     */
    public static List<Path> otherVersions() throws IOException {
        Path directory = Path.of("target", "postgresql");
        if (!"all".equals(System.getProperty("postgres.versions"))) {
            return List.of();
        }
        List<Path> all = new ArrayList<>();
        try (Stream<Path> jars = Files.list(directory)) {
            for (Path jar : jars.sorted().toList()) {
                all.add(binDir(
                        jar.toString(),
                        () -> URI.create("jar:" + jar.toUri() + "!/postgres-linux-"
                                        + ArchUtils.normalize(System.getProperty("os.arch")) + ".txz")
                                .toURL()
                                .openStream()));
            }
        }
        return List.copyOf(all);
    }

    /** Returns the command prefix that lets root run PostgreSQL's programs; empty for other users. */
    public static List<String> unprivilegedPrefix() throws IOException {
        return isRoot() ? List.of("unshare", "--user", "--") : List.of();
    }

    /** Initializes a data directory as a user would, without the agent. */
    public static void initdb(Path binDir, Path data, String username, String password) throws IOException {
        Path passwordFile = Files.writeString(data.resolveSibling("password"), password);
        List<String> command = new ArrayList<>(unprivilegedPrefix());
        command.addAll(List.of(binDir.resolve("initdb").toString(), "-D", data.toString(), "-U", username));
        command.addAll(List.of("-A", "scram-sha-256", "--pwfile", passwordFile.toString(), "--no-sync"));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(data.resolveSibling("initdb.log").toFile())
                .start();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(Files.readString(data.resolveSibling("initdb.log")));
        }
    }

    private interface Archive {
        InputStream open() throws IOException;
    }

    private static synchronized Path binDir(String name, Archive source) throws IOException {
        Path cached = UNPACKED.get(name);
        if (cached != null) {
            return cached;
        }
        Path directory = Files.createTempDirectory("node-agent-programs");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
        try (InputStream packed = source.open();
                TarArchiveInputStream archive = new TarArchiveInputStream(new XZCompressorInputStream(packed))) {
            unpack(archive, directory);
        }
        UNPACKED.put(name, directory.resolve("bin"));
        return directory.resolve("bin");
    }

    private static void delete(Path directory) {
        try {
            dev.holdfast.agent.disk.FileTree.delete(directory);
        } catch (IOException e) {
            directory.toFile().deleteOnExit();
        }
    }

    private static void unpack(TarArchiveInputStream archive, Path target) throws IOException {
        @Nullable TarArchiveEntry entry;
        while ((entry = archive.getNextEntry()) != null) {
            Path path = target.resolve(entry.getName()).normalize();
            if (entry.isDirectory()) {
                Files.createDirectories(path);
            } else if (entry.isSymbolicLink()) {
                Files.createDirectories(path.getParent());
                Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
            } else {
                Files.createDirectories(path.getParent());
                Files.copy(archive, path);
                if ((entry.getMode() & 0100) != 0) {
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
        }
    }
}
