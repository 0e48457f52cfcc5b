package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.topology.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** New copies of the data, made beside the old, which are only read. */
final class StandbyCopies {

    private final EngineSettings settings;
    private final Programs programs;
    private final Replacement replacement;

    StandbyCopies(EngineSettings settings, Programs programs, Replacement replacement) {
        this.settings = settings;
        this.programs = programs;
        this.replacement = replacement;
    }

    /** Throws when there can't be a copy of the upstream, or there is no room for one, and says what to do. */
    void makeRoom(Server source) throws PostgresException {
        replacement.discardDraft();
        BaseBackup.refuseTablespaces(source, settings.limits().call());
        replacement.requireRoom(size(source));
    }

    /** Copies the upstream to the draft, for which there is room. The slot of this node is there, and keeps the log from now on. */
    void clone(Endpoint upstream, Server source) throws PostgresException, InterruptedException {
        try {
            copy(upstream, source);
        } catch (PostgresException e) {
            replacement.discardDraft(); // It may have filled the disk.
            throw e;
        }
    }

    private void copy(Endpoint upstream, Server source) throws PostgresException, InterruptedException {
        programs.makeFolder(replacement.draft());
        if (!programs.has("pg_basebackup")) {
            BaseBackup.copy(source, settings.limits().copy(), replacement.draft());
            return;
        }
        programs.run(
                "pg_basebackup",
                List.of(
                        "-D",
                        replacement.draft().toString(),
                        "-d",
                        connection(upstream),
                        "-X",
                        "stream",
                        "-S",
                        SlotName.of(settings.node()),
                        "-c",
                        "fast",
                        "--no-password"),
                password(),
                settings.limits().copy());
    }

    /**
     * Copies the stopped server's own data to the draft, and rewinds that. Returns why it couldn't be done; empty when it was.
     */
    Optional<String> rewind(Endpoint upstream, Server source) throws PostgresException, InterruptedException {
        if (new DataDirectory(settings.data(), settings.configurationFolder()).hasTablespaces()) {
            // The copy would have links to the same files, and pg_rewind write to those that are to be kept.
            return Optional.of("it has tablespaces");
        }
        if (!programs.has("pg_rewind")) {
            return Optional.of("pg_rewind isn't installed");
        }
        replacement.discardDraft();
        try {
            if (!replacement.sharesBlocks()) {
                replacement.requireRoom(size(source));
            }
            programs.makeFolder(replacement.draft());
            programs.runPlain(
                    List.of(
                            "cp",
                            "-a",
                            "--reflink=auto",
                            settings.data() + "/.",
                            replacement.draft().toString()),
                    settings.limits().copy());
            copyLogThatIsElsewhere();
            DataDirectory draft = new DataDirectory(replacement.draft(), replacement.draft());
            draft.configureAsCopy(settings.configurationFolder(), settings.restoreCommand());
            checkpoint(source);
            runRewind(draft, upstream);
            return Optional.empty();
        } catch (PostgresException e) {
            return Optional.of("it couldn't be rewound: " + e.getMessage());
        }
    }

    /** Must precede a rewind: before version 16, pg_rewind takes the source's timeline from its last checkpoint. */
    void checkpoint(Server source) throws PostgresException {
        source.execute(settings.limits().start(), "CHECKPOINT");
    }

    /** Runs {@code pg_rewind} on a stopped directory, which has no {@code standby.signal} afterward. */
    void runRewind(DataDirectory target, Endpoint upstream) throws PostgresException, InterruptedException {
        // pg_rewind completes crash recovery in single-user mode, which a standby does not support.
        target.removeStandbySignal();
        List<String> arguments = new ArrayList<>(
                List.of("--progress", "--target-pgdata=" + target.folder(), "--source-server=" + connection(upstream)));
        if (settings.restoreCommand().isPresent()) {
            arguments.add("--restore-target-wal");
        }
        Map<String, String> environment = new HashMap<>(password());
        environment.put("LANGUAGE", "C");
        programs.run("pg_rewind", arguments, environment, settings.limits().copy());
        // This node's unarchived WAL has been saved, and the upstream archives its own.
        LateArchiving.settleAll(target.folder());
    }

    /** Returns whether {@link #runRewind} certainly failed before it changed the target, which it announces first. */
    static boolean failedBeforeChanges(PostgresException failure) {
        String output = String.valueOf(failure.getMessage());
        return output.contains("pg_rewind: error")
                && Stream.of("need to copy", "copied", "…").noneMatch(output::contains);
    }

    /**
     * If {@code pg_wal} is a link, moves the old WAL into the old data directory, and the draft's WAL to the link's target.
     * Leaves the marker set. The server must be stopped.
     */
    void keepWalLink(UnusableDataMarker marker) throws PostgresException, InterruptedException {
        try {
            Optional<Path> target = marker.walLinkTarget();
            if (target.isEmpty()) {
                return;
            }
            Path link = settings.data().resolve("pg_wal");
            Path saved = settings.data().resolve("pg_wal.saved");
            if (Files.isSymbolicLink(link) && !marker.isSet()) {
                FileTree.delete(saved);
                try {
                    copyDurably(target.get(), saved);
                } catch (PostgresException e) {
                    FileTree.delete(saved); // It may have filled the disk.
                    throw e;
                }
                marker.set(Optional.empty());
                Files.delete(link);
                DurableFile.rename(saved, link);
            } else if (Files.isSymbolicLink(link)) {
                // The old data is unusable, and must not point at the new WAL.
                Files.delete(link);
            }
            try (Stream<Path> entries = Files.list(target.get())) {
                for (Path entry :
                        entries.filter(path -> !path.endsWith("lost+found")).toList()) {
                    FileTree.delete(entry);
                }
            }
            Path draftWal = replacement.draft().resolve("pg_wal");
            copyDurably(draftWal, target.get());
            FileTree.delete(draftWal);
            programs.runPlain(
                    List.of("ln", "-s", target.get().toString(), draftWal.toString()),
                    settings.limits().call());
            programs.runPlain(
                    List.of("sync", replacement.draft().toString()),
                    settings.limits().copy());
        } catch (IOException e) {
            throw new PostgresException("Cannot move the WAL to the target of the pg_wal link: " + e, e);
        }
    }

    /** Skips {@code lost+found}, which only root can read where the WAL has a file system of its own. */
    private void copyDurably(Path from, Path to) throws PostgresException, InterruptedException {
        String script =
                "mkdir -p \"$1\" && find \"$0\" -mindepth 1 -maxdepth 1 ! -name lost+found -exec cp -a --reflink=auto -t \"$1\" {} + && sync --file-system \"$1\"";
        programs.runPlain(
                List.of("sh", "-c", script, from.toString(), to.toString()),
                settings.limits().copy());
    }

    /** A link to the log would have pg_rewind write to that which is to be kept. */
    private void copyLogThatIsElsewhere() throws PostgresException, InterruptedException {
        Path log = replacement.draft().resolve("pg_wal");
        if (!Files.isSymbolicLink(log)) {
            return;
        }
        try {
            Files.delete(log);
        } catch (IOException e) {
            throw new PostgresException("the link " + log + " can't be deleted: " + e.getMessage(), e);
        }
        copyDurably(settings.data().resolve("pg_wal/."), log);
    }

    /** What the upstream's databases take, its log not counted. */
    private long size(Server source) throws PostgresException {
        return source.ask(settings.limits().start(), "SELECT sum(pg_database_size(oid)) FROM pg_database")
                .map(Long::parseLong)
                .orElse(0L);
    }

    private String connection(Endpoint upstream) {
        return "host=" + LibpqText.quoted(upstream.host()) + " port=" + upstream.port() + " user="
                + LibpqText.quoted(settings.access().username()) + " dbname=postgres"
                + " connect_timeout=5 application_name=" + Server.APPLICATION
                + settings.access().tls().libpqOptions() + OwnedSettings.KEEPALIVES;
    }

    /** Other users of a machine can read command lines, and not environments. */
    private Map<String, String> password() {
        return Map.of("PGPASSWORD", settings.access().password());
    }
}
