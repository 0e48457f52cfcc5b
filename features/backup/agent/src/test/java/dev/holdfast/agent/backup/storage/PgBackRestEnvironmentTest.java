package dev.holdfast.agent.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgBackRestEnvironmentTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @TempDir
    Path directory;

    private Map<String, String> variables(String repository) throws IOException {
        EngineSettings settings = new EngineSettings(
                new NodeId("db-a"),
                directory.resolve("data"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                directory.resolve("postgres.log"),
                new EngineSettings.Network(5432, "127.0.0.1", List.of(), List.of()),
                new EngineSettings.Credentials("holdfast", "secret", ReplicationTls.DEFAULT),
                Map.of(),
                Optional.empty(),
                new EngineSettings.Timeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT));
        BackupSettings backup =
                HoldfastJson.yamlMapper().readValue("repository: {" + repository + "}", BackupSettings.class);
        return PgBackRestEnvironment.of(new BackupLocation(new ClusterId("db"), backup), settings, settings.data());
    }

    @Test
    void passesValidSasToken() throws IOException {
        assertThat(variables("azure: {account: abc, container: abc, sasToken: sv=1&sig=a%3D}"))
                .containsEntry("PGBACKREST_REPO1_AZURE_KEY", "sv=1&sig=a%3D");
    }

    /** The API has not validated the content of a secret file, and pgBackRest would quote it in its error. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "azure: {account: abc, container: abc, sasToken: sv=1&sig=HIDDEN=} | azure.sasToken",
                "gcs: {bucket: abc, serviceAccountKey: private_key=HIDDEN} | gcs.serviceAccountKey"
            })
    void rejectsMalformedCredentialWithoutQuotingIt(String repository, String field) {
        assertThatIOException()
                .isThrownBy(() -> variables(repository))
                .withMessageStartingWith("backup.repository." + field + " must be")
                .withMessageNotContaining("HIDDEN");
    }
}
