package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.postgres.config.DeclaredParameters.StoredParameters;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.MediaType;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** Tests an agent that was rolled back from a later version, while its server kept running. */
class VersionSkewOnPostgresIT {

    private static final Map<String, Class<?>> FILES =
            Map.of("agent-record.json", AgentRecord.class, "parameters.json", StoredParameters.class);

    @Test
    void isPromotedAndTakesABackupWithUnknownFieldsInItsFiles(@TempDir Path directory) throws Exception {
        BackupLocation location = BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("repository")).toString()));
        try (BackupNode a = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), "");
                BackupNode b = new BackupNode("db-2", directory, TestPostgresBinaries.binDir(), "")) {
            a.create(location);
            b.agent.start().execute(1, 1, a.agent.followAction());
            b.agent.execute(1, 2, new CommandAction.Configure(BackupSettings.PARAMETERS));
            b.agent.execute(1, 3, new CommandAction.Restart("archive"));
            a.agent.execute(1, 3, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(b.agent.node))));
            a.insert(1, 3);
            b.agent.stopAgent();
            addUnknownFields(b.agent);
            b.agent.start();
            assertRejectsCommandOfLaterVersion(b.agent);

            a.agent.execute(2, 4, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            b.agent.execute(2, 4, new CommandAction.Detach());
            b.agent.execute(2, 5, new CommandAction.Promote(SyncQuorum.NONE));
            b.configure(location);

            assertThat(b.ledger()).isEqualTo("3/3");
            assertThat(b.backUp(location, BackupType.FULL).corrupt()).isFalse();
            assertThat(FILES.keySet())
                    .allMatch(name ->
                            LaterVersion.JSON.readTree(file(b.agent, name)).has(LaterVersion.FIELD));
        }
    }

    private static void assertRejectsCommandOfLaterVersion(AgentUnderTest agent) {
        RestClient.RequestBodySpec request = RestClient.create(agent.url())
                .post()
                .uri("/api/v1/agent/commands")
                .headers(headers -> headers.setBearerAuth(AgentUnderTest.TOKEN))
                .contentType(MediaType.APPLICATION_JSON)
                .body(LaterVersion.write(agent.command(9, 9, new CommandAction.Detach())));

        assertThatThrownBy(() -> request.retrieve().toBodilessEntity())
                .isInstanceOfSatisfying(HttpClientErrorException.class, rejection -> {
                    assertThat(rejection.getResponseBodyAsString()).contains(LaterVersion.FIELD);
                    assertThat(String.valueOf(rejection.getResponseHeaders())).contains(Version.CURRENT.value());
                });
        assertThat(agent.report().acceptedToken()).isEqualTo(new FencingToken(1, 3));
    }

    private static void addUnknownFields(AgentUnderTest agent) throws IOException {
        for (Map.Entry<String, Class<?>> document : FILES.entrySet()) {
            Path file = file(agent, document.getKey());
            Files.writeString(file, LaterVersion.write(LaterVersion.JSON.readValue(file, document.getValue())));
        }
    }

    private static Path file(AgentUnderTest agent, String name) {
        return agent.directory.resolve("agent").resolve(name);
    }
}
