package dev.holdfast.agent.backup;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.postgres.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files through which PostgreSQL archives and fetches WAL. Thread-safe.
 *
 * <pre>
 * archive             archives a file to every repository
 * restore             fetches a file from the first repository
 * repositories        their IDs, one on each line
 * archive-ID          archives a file to one repository; exists once that has been accepted
 * archive-ID.error    the output of its last attempt, if that failed
 * archive-ID.ahead/   names the waiting files that it already has
 * restore-ID          fetches a file from one repository
 * </pre>
 *
 * An ID is derived from the location, so two repositories can change places without missing a file.
 */
final class ArchiveScripts {

    /**
     * Succeeds only if every repository has the file, and turns every other exit code into one that PostgreSQL retries.
     * PostgreSQL offers no later file until then, so the repositories that work get the waiting files from here.
     * Leftover WAL, which the agent archives and reports on, neither clears nor replaces the error of the server.
     */
    private static final String ARCHIVE = """
            directory=${0%/*}
            push() {
              if [ -n "${HOLDFAST_LEFTOVER_WAL:-}" ]; then
                sh "$directory/archive-$1" "$2" "$3"
                return
              elif [ ! -e "$directory/archive-$1" ]; then
                output="The repository has not been accepted yet; see the problems in the backup status"
              elif output=$(sh "$directory/archive-$1" "$2" "$3" 2>&1); then
                rm -f "$directory/archive-$1.error"
                return 0
              fi
              printf '%s\\n' "$output" | tee "$directory/archive-$1.error" >&2
              return 1
            }
            ids=$(cat "$directory/repositories") && [ -n "$ids" ] || exit 1
            working= failed=
            for id in $ids; do
              if push $id "$1" "$2"; then working="$working $id"; else failed=yes; fi
            done
            if [ -z "$failed" ]; then
              for id in $ids; do [ ! -e "$directory/archive-$id.ahead/$2" ] || rm -f "$directory/archive-$id.ahead/$2"; done
              exit 0
            fi
            [ "$1" = "pg_wal/$2" ] && [ ! -e standby.signal ] || exit 1
            for id in $working; do
              ahead=$directory/archive-$id.ahead
              mkdir -p "$ahead"
              for ready in pg_wal/archive_status/*.ready; do
                name=${ready##*/}
                name=${name%.ready}
                [ -e "pg_wal/$name" ] && [ ! -e "$ahead/$name" ] || continue
                push $id "pg_wal/$name" "$name" && touch "$ahead/$name" || break
              done
            done
            exit 1
            """;

    /** Standbys read only the first repository, so that a promotion never waits for a remote one. */
    private static final String RESTORE = """
            read -r id <"${0%/*}/repositories" && [ -e "${0%/*}/restore-$id" ] || exit 1
            exec sh "${0%/*}/restore-$id" "$@"
            """;

    private final EngineSettings settings;
    private final Path directory;

    ArchiveScripts(EngineSettings settings) {
        this.settings = settings;
        this.directory = settings.backupDirectory();
    }

    /** Returns the script that archives to the repository, or empty if that has not been accepted. */
    Optional<String> read(BackupLocation location) throws IOException {
        return DurableFile.readIfExists(file("archive", location, ""));
    }

    /** Stores the scripts of an accepted repository, and starts to use it. */
    synchronized void install(BackupLocation location, String archive, String restore) throws IOException {
        DurableFile.write(file("restore", location, ""), restore);
        DurableFile.write(file("archive", location, ""), archive);
        select(location);
    }

    /**
     * Makes the node archive to the declared repositories. A first one that has not been accepted yet does not replace
     * its predecessor. A second one is required at once, because other nodes may already take backups in it.
     */
    synchronized void select(BackupLocation declared) throws IOException {
        List<String> previous = settings.repositoryIds();
        List<String> ids = new ArrayList<>();
        for (BackupLocation location : declared.all()) {
            boolean isPending =
                    location.name() == RepositoryName.FIRST && read(location).isEmpty();
            ids.add(isPending && !previous.isEmpty() ? previous.getFirst() : idOf(location));
        }
        if (previous.isEmpty() && ids.stream().allMatch(id -> Files.notExists(directory.resolve("archive-" + id)))) {
            return;
        }
        update("repositories", String.join("\n", ids.stream().distinct().toList()) + "\n");
        update("restore", RESTORE);
        update("archive", ARCHIVE);
        deleteExcept("{archive,restore}-*", ids);
    }

    /** Deletes all files, which contain the secrets of the repositories. */
    synchronized void delete() throws IOException {
        if (FileTree.exists(directory)) {
            deleteExcept("{archive*,restore*,repositories}", List.of());
        }
    }

    /** Returns the output of the last attempt to archive to the repository, or empty if it succeeded. */
    Optional<String> lastError(BackupLocation location) throws IOException {
        return ScriptOutput.read(file("archive", location, ".error"));
    }

    /** Returns the names of the WAL files that the repository has, and that wait only for the other one. */
    List<String> archivedAhead(BackupLocation location) throws IOException {
        try {
            return FileTree.list(file("archive", location, ".ahead")).stream()
                    .map(file -> String.valueOf(file.getFileName()))
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    boolean isArchivedAhead(BackupLocation location, String name) {
        return Files.exists(file("archive", location, ".ahead").resolve(name));
    }

    private void update(String name, String content) throws IOException {
        if (!DurableFile.readIfExists(directory.resolve(name)).equals(Optional.of(content))) {
            DurableFile.write(directory.resolve(name), content);
        }
    }

    private void deleteExcept(String glob, List<String> ids) throws IOException {
        for (Path file : FileTree.list(directory, glob)) {
            if (ids.stream().anyMatch(String.valueOf(file.getFileName())::contains)) {
                continue;
            }
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                FileTree.delete(file);
            } else {
                DurableFile.delete(file);
            }
        }
    }

    private Path file(String prefix, BackupLocation location, String suffix) {
        return directory.resolve(prefix + "-" + idOf(location) + suffix);
    }

    private static String idOf(BackupLocation location) {
        return Digest.of(location.stanza() + " " + location.repository().location(), 8);
    }
}
