package dev.holdfast.agent.backup.storage;

import dev.holdfast.model.backup.Backup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what {@code pgbackrest verify} prints about one backup, because it exits with 0 whatever it finds. */
final class PgBackRestVerification {

    private static final Pattern FINDING =
            Pattern.compile("(invalid checksum|invalid size|file missing|invalid result) '?.*");
    private static final int MAX_FINDINGS = 5;

    private final Backup backup;
    private final Pattern summary;
    private final List<String> findings = new ArrayList<>();
    private Optional<String> status = Optional.empty();

    PgBackRestVerification(Backup backup) {
        this.backup = backup;
        this.summary = Pattern.compile("backup: " + Pattern.quote(backup.label()) + ", status: ([^,]+),");
    }

    /** Adds a line of the verbose text output or of the log. */
    void add(String line) {
        Matcher finding = FINDING.matcher(line);
        if (findings.size() < MAX_FINDINGS
                && labels().anyMatch(label -> line.contains(label + "/"))
                && finding.find()) {
            findings.add(finding.group());
        }
        Matcher result = summary.matcher(line);
        if (result.find()) {
            status = Optional.of(result.group(1));
        }
    }

    /** Returns whether the output states that all files are valid. */
    boolean isValid() {
        return status.equals(Optional.of("valid"));
    }

    /** Returns the damage that the output states. If the backup is neither valid nor damaged, it was not checked. */
    Optional<DamagedBackupException> damage() {
        if (isValid() || (findings.isEmpty() && !status.equals(Optional.of("invalid")))) {
            return Optional.empty();
        }
        List<String> holders = labels().filter(label -> findings.stream().anyMatch(line -> line.contains(label + "/")))
                .toList();
        return Optional.of(
                findings.isEmpty()
                        ? new DamagedBackupException(
                                backup.label(), List.of(backup.label()), "pgbackrest verify reports it as invalid")
                        : new DamagedBackupException(backup.label(), holders, String.join("; ", findings)));
    }

    private Stream<String> labels() {
        return Stream.concat(Stream.of(backup.label()), backup.dependsOn().stream());
    }
}
