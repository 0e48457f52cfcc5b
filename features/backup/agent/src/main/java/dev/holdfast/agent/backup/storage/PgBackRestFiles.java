package dev.holdfast.agent.backup.storage;

import static dev.holdfast.agent.backup.storage.PgBackRestCommand.UNLIMITED;

import static dev.holdfast.agent.backup.storage.PgBackRestCommand.QUERY_TIMEOUT;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.recovery.RetentionPlan;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Locates, lists, creates and removes the files of one stanza with the {@code repo-*} commands. */
final class PgBackRestFiles {
    private static final Pattern LABEL = Pattern.compile("\\d{8}-\\d{6}F(_\\d{8}-\\d{6}[DI])?");

    private static final String PUT_EMPTY = "exec \"$0\" \"$@\" </dev/null";

    private final PgBackRestCommand pgbackrest;
    private final BackupLocation location;


    PgBackRestFiles(PgBackRestCommand pgbackrest, BackupLocation location) {
        this.pgbackrest = pgbackrest;
        this.location = location;
    }


    String backupPath() {
        return "backup/" + location.stanza();
    }

    List<String> backupDirectories() throws IOException, PostgresException, InterruptedException {
        return names(backupPath(), LABEL);
    }

    List<String> names(String directory, Pattern pattern)
            throws IOException, PostgresException, InterruptedException {
        return pgbackrest.query("repo-ls", "--sort=asc", directory)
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
