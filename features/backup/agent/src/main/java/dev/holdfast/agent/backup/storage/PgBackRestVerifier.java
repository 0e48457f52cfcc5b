package dev.holdfast.agent.backup.storage;

import static dev.holdfast.agent.backup.storage.PgBackRestCommand.UNLIMITED;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.recovery.Backup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the manifest and the files of a backup with pgBackRest. */
final class PgBackRestVerifier {
    private static final Pattern DAMAGED_CONTENT = Pattern.compile("(Format|Checksum|Crypto)Error");

    private static final String INVALID_OPTION = "[031]";

    private final PgBackRestCommand pgbackrest;

    PgBackRestVerifier(PgBackRestCommand pgbackrest) {
        this.pgbackrest = pgbackrest;
    }

    /**
     * Has pgBackRest load the manifest or its copy, and compare its checksum. {@code info} exits with 0 if it cannot.
     *
     * @return the line with the databases that the manifest lists
     * @throws DamagedBackupException if the content is invalid
     * @throws PostgresException if it cannot be loaded for another reason
     */
    String loadManifest(Backup backup) throws IOException, PostgresException, InterruptedException {
        List<String> lines = new ArrayList<>();
        pgbackrest.run(
                List.of(),
                List.of("info", "--set=" + backup.label(), "--log-level-console=error"),
                PgBackRestRepository.LISTING_TIMEOUT,
                line -> lines.add(line.strip()));
        Optional<String> databases =
                lines.stream().filter(line -> line.startsWith("database list:")).findFirst();
        if (databases.isPresent()) {
            return databases.get();
        }
        String output = String.join(" ", lines);
        if (output.contains("unable to load backup manifest")
                && DAMAGED_CONTENT.matcher(output).find()) {
            throw new DamagedBackupException(
                    backup.label(), List.of(backup.label()), "neither its backup.manifest nor the copy is valid");
        }
        throw pgbackrest.failure("info", output);
    }

    /** See {@link Repository#verifyFiles}. */
    void verifyFiles(Backup backup) throws IOException, PostgresException, InterruptedException {
        loadManifest(backup);
        if (verify(backup).isValid()) {
            return;
        }
        // An interrupted download can look like damage, so one result is not enough.
        PgBackRestVerification repeated = verify(backup);
        if (repeated.damage().isPresent()) {
            throw repeated.damage().get();
        }
        if (!repeated.isValid()) {
            throw pgbackrest.failure(
                    "verify",
                    "it did not check backup " + backup.label()
                            + repeated.readError().map(": "::concat).orElse(""));
        }
    }

    PgBackRestVerification verify(Backup backup) throws IOException, PostgresException, InterruptedException {
        PgBackRestVerification result = new PgBackRestVerification(backup);
        // pgBackRest 2.55.1 waits 15 s before its second retry of each file, which takes hours for an unreadable
        // backup.
        List<String> arguments = List.of(
                "verify",
                "--job-retry=1",
                "--output=text",
                "--verbose",
                "--process-max=" + pgbackrest.processes(),
                "--log-level-console=detail");
        try {
            List<String> oneBackup = Stream.concat(arguments.stream(), Stream.of("--set=" + backup.label()))
                    .toList();
            pgbackrest.run(List.of("nice"), oneBackup, UNLIMITED, result::add);
        } catch (PostgresException e) {
            if (!String.valueOf(e.getMessage()).contains(INVALID_OPTION)) {
                throw e;
            }
            // Older releases can only read the whole stanza.
            pgbackrest.run(List.of("nice"), arguments, UNLIMITED, result::add);
        }
        return result;
    }
}
