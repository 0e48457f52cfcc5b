package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void printsEachFindingWithItsRemedyAndRunbook() {
        cli.on("GET /diagnosis?cluster=db", """
                {'items': [{'severity': 'CRITICAL', 'subject': 'node db-3', 'summary': 'Frozen.', 'next': 'Resume it.'},
                           {'severity': 'WARNING', 'subject': 'plan p', 'summary': 'Missed.', 'runbookUrl': '/r.md'}]}""");

        assertThat(cli.run("doctor db").assertExit(ExitCode.FAILED).out()).isEqualTo("""
                CRITICAL  node db-3: Frozen.
                          Next: Resume it.
                WARNING   plan p: Missed.
                          Runbook: /r.md
                """);
    }

    @Test
    void succeedsWithWarningsAndNotes() {
        cli.on("GET /diagnosis", "{'items': [{'severity': 'WARNING'}, {'severity': 'NOTE'}]}");

        cli.run("doctor").assertExit(ExitCode.OK);
    }

    @Test
    void failsIfItCannotCheckAndStillWritesABundle(@TempDir Path directory) throws IOException {
        cli.on("GET /diagnosis", "{'items': [{'severity': 'UNKNOWN', 'subject': 'health-service'}]}");
        cli.on("GET /status", "{'clusters': []}").on("GET /risks", 503, "{'title': 'Unavailable'}");
        Path bundle = directory.resolve("bundle.zip");

        assertThat(cli.run("doctor --bundle " + bundle)
                        .assertExit(ExitCode.FAILED)
                        .out())
                .contains("UNKNOWN   health-service");
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName)).contains("doctor.json", "status.json", "errors.json");
        }
    }
}
