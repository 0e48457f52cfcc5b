package dev.holdfast.cli.action;

import dev.holdfast.cli.api.RepositoryParameter;
import dev.holdfast.cli.output.Json;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that select the recovery target of a restore or a verification. */
final class TargetOptions {

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Restore the transactions that committed up to this time.")
    private @Nullable Instant time;

    @Option(names = "--lsn", paramLabel = "LSN", description = "Restore up to this LSN.")
    private @Nullable String lsn;

    @Option(
            names = "--restore-point",
            paramLabel = "NAME",
            description = "Restore up to this result of pg_create_restore_point.")
    private @Nullable String restorePoint;

    @Option(names = "--snapshot", paramLabel = "NAME", description = "Restore this snapshot.")
    private @Nullable String snapshot;

    @Option(
            names = "--backup",
            paramLabel = "LABEL",
            description = "Backup to start from. Default: the best one for the target.")
    private @Nullable String backup;

    @Option(
            names = "--timeline",
            paramLabel = "N",
            description = "Timeline to follow. Default: the one that contains the target.")
    private @Nullable Integer timeline;

    @Option(
            names = "--repository",
            paramLabel = "WHICH",
            description = "first or second. Default: the better one for a restore, and first for a verification.")
    private @Nullable RepositoryParameter repository;

    /** Returns the target of a request, with null for each option that is not set. */
    ObjectNode toJson() {
        return Json.object()
                .put("time", time == null ? null : time.toString())
                .put("lsn", lsn)
                .put("restorePoint", restorePoint)
                .put("snapshot", snapshot)
                .put("backup", backup)
                .put("timeline", timeline)
                .put("repository", repository == null ? null : repository.name());
    }
}
