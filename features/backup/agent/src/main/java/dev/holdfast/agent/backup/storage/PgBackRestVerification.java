package dev.holdfast.agent.backup.storage;

import dev.holdfast.model.recovery.Backup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what {@code pgbackrest verify} prints about one backup, because it exits with 0 whatever it finds. */
final class PgBackRestVerification {

    /** Errors 29 and 95 mean that a file was read, but cannot be decompressed or decrypted. */
    private static final Pattern FINDING =
            Pattern.compile("(invalid checksum|invalid size|file missing|invalid result(?= .*?: \\[(?:29|95)] )) '?.*");

    /** Any other error, such as a denied access or a failed download, says nothing about the file. */
    private static final Pattern READ_ERROR = Pattern.compile("invalid result (.*)");

    private static final int MAX_FINDINGS = 5;

    private final Backup backup;
    private final Pattern summary;
    private final List<String> findings = new ArrayList<>();
    private Optional<String> status = Optional.empty();
    private Optional<String> readError = Optional.empty();

    PgBackRestVerification(Backup backup) {
        this.backup = backup;
        this.summary = Pattern.compile("backup: " + Pattern.quote(backup.label()) + ", status: ([^,]+),");
    }

    /** Adds a line of the verbose text output or of the log. */
    void add(String line) {
        if (findings.size() < MAX_FINDINGS && labels().anyMatch(label -> line.contains(label + "/"))) {
            Matcher finding = FINDING.matcher(line);
            Matcher error = READ_ERROR.matcher(line);
            if (finding.find()) {
                findings.add(finding.group());
            } else if (readError.isEmpty() && error.find()) {
                readError = Optional.of(error.group(1));
            }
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
        if (isValid() || (findings.isEmpty() && (readError.isPresent() || !status.equals(Optional.of("invalid"))))) {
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

    /** Returns the first file that could not be read, with the error. */
    Optional<String> readError() {
        return readError;
    }

    private Stream<String> labels() {
        return Stream.concat(Stream.of(backup.label()), backup.dependsOn().stream());
    }
}
