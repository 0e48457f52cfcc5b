package dev.holdfast.agent.backup.storage;

import static dev.holdfast.agent.backup.storage.PgBackRestCommand.QUERY_TIMEOUT;
import static dev.holdfast.agent.backup.storage.PgBackRestCommand.UNLIMITED;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.BackupLocation;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Locates, lists, creates and removes the files of one stanza with the {@code repo-*} commands. */
record PgBackRestFiles(PgBackRestCommand pgbackrest, BackupLocation location) {
    private static final Pattern LABEL = Pattern.compile("\\d{8}-\\d{6}F(_\\d{8}-\\d{6}[DI])?");

    private static final String PUT_EMPTY = "exec \"$0\" \"$@\" </dev/null";

    String backupPath() {
        return "backup/" + location.stanza();
    }

    List<String> backupDirectories() throws IOException, PostgresException, InterruptedException {
        return names(backupPath(), LABEL);
    }

    List<String> names(String directory, Pattern pattern) throws IOException, PostgresException, InterruptedException {
        return pgbackrest
                .query("repo-ls", "--sort=asc", directory)
                .lines()
                .filter(pattern.asMatchPredicate())
                .toList();
    }

    String archivePath(JsonNode database) {
        return "archive/%s/%s-%s"
                .formatted(
                        location.stanza(),
                        database.path("version").asString(),
                        database.path("id").asString());
    }

    void remove(String path) throws IOException, PostgresException, InterruptedException {
        pgbackrest.run(List.of(), List.of("repo-rm", "--recurse", path), UNLIMITED, _ -> {});
    }

    void putEmpty(String path) throws IOException, PostgresException, InterruptedException {
        pgbackrest.run(List.of("sh", "-c", PUT_EMPTY), List.of("repo-put", "--raw", path), QUERY_TIMEOUT, _ -> {});
    }
}
