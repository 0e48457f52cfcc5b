package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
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

/** PostgreSQL's programs; of the embedded ones only {@code initdb}, {@code postgres} and {@code pg_ctl}. */
final class PostgresForAgents {

    private static final Map<String, Path> UNPACKED = new HashMap<>();

    private static final String EMBEDDED = "embedded";

    private PostgresForAgents() {}

    static Path programs() throws IOException {
        return programs(EMBEDDED, () -> DefaultPostgresBinaryResolver.INSTANCE.getPgBinary("Linux", "x86_64"));
    }

    /** The newest of Debian's, with {@code pg_basebackup} and {@code pg_rewind}; empty where they aren't installed. */
    static Optional<Path> installed() throws IOException {
        Path versions = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (Stream<Path> folders = Files.list(versions)) {
            return folders.map(version -> version.resolve("bin"))
                    .filter(programs -> Files.isExecutable(programs.resolve("pg_rewind")))
                    .max(Comparator.naturalOrder());
        }
    }

    /** The same, for tests that are nothing without them: these are skipped, and fail where {@code CI} is set. */
    static Path installedOrSkip() throws IOException {
        Optional<Path> installed = installed();
        if (installed.isEmpty()) {
            skip("pg_rewind is missing, so what it does to a former primary isn't tested: apt-get install postgresql");
        }
        return installed.orElseThrow();
    }

    /** For tests of what only root can do, likewise. */
    static void requireRoot() throws IOException {
        if (!isRoot()) {
            skip("the tests don't run as root, so it isn't tested how root runs PostgreSQL as somebody else");
        }
    }

    private static void skip(String missing) {
        assertThat(System.getenv("CI")).as(missing).isNull();
        System.out.println("SKIPPED: " + missing);
        assumeTrue(false, missing);
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    /** Those of all other major versions, which the build fetches with {@code -Dpostgres.versions=all}; else none. */
    static List<Path> ofOtherVersions() throws IOException {
        Path folder = Path.of("target", "postgresql");
        if (!"all".equals(System.getProperty("postgres.versions"))) {
            return List.of();
        }
        List<Path> all = new ArrayList<>();
        try (Stream<Path> jars = Files.list(folder)) {
            for (Path jar : jars.sorted().toList()) {
                all.add(programs(
                        jar.toString(),
                        () -> URI.create("jar:" + jar.toUri() + "!/postgres-linux-x86_64.txz")
                                .toURL()
                                .openStream()));
            }
        }
        return all;
    }

    /** Returns the command prefix that lets root run PostgreSQL's programs; empty for other users. */
    static List<String> withoutRoot() throws IOException {
        return isRoot() ? List.of("unshare", "--user", "--") : List.of();
    }

    /** A database system as its user makes it. */
    static void initdb(Path programs, Path data, String username, String password) throws IOException {
        Path passwordFile = Files.writeString(data.resolveSibling("password"), password);
        List<String> command = new ArrayList<>(withoutRoot());
        command.addAll(List.of(programs.resolve("initdb").toString(), "-D", data.toString(), "-U", username));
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

    private static synchronized Path programs(String name, Archive source) throws IOException {
        Path known = UNPACKED.get(name);
        if (known != null) {
            return known;
        }
        Path folder = Files.createTempDirectory("node-agent-programs");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
        try (InputStream packed = source.open();
                TarArchiveInputStream archive = new TarArchiveInputStream(new XZCompressorInputStream(packed))) {
            unpack(archive, folder);
        }
        UNPACKED.put(name, folder.resolve("bin"));
        return folder.resolve("bin");
    }

    private static void delete(Path folder) {
        try {
            dev.holdfast.agent.disk.FileTree.delete(folder);
        } catch (IOException e) {
            folder.toFile().deleteOnExit();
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
