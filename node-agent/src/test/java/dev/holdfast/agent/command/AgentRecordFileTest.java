package dev.holdfast.agent.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the record's file after a rollback from a later version. */
class AgentRecordFileTest {

    private static final AgentCommand FENCE =
            CommandDeciderTest.command(2, 5, new CommandAction.Fence(CommandAction.FenceMode.FAST));
    private static final AgentRecord RECORD = AgentRecord.empty(FENCE.cluster(), FENCE.node())
            .withAccepted(
                    FENCE,
                    Optional.of(RoleAssignment.primary(Optional.of(SyncQuorum.NONE), 1)),
                    Optional.of(new AgentRecord.Fenced(2, "requested")));

    @TempDir
    Path directory;

    @Test
    void preservesUnknownFieldsExceptThoseOfAReplacedRole() throws IOException {
        AgentRecordFile file = fileWith(LaterVersion.write(RECORD.withLast(Optional.empty())));

        file.save(file.load().withLeasedIn(Optional.of(2L)));
        assertThat(List.of("", "/accepted", "/assignment/synchronous", "/fenced"))
                .allMatch(object -> stored().at(object).has(LaterVersion.FIELD));

        file.save(file.load()
                .withAssignment(RoleAssignment.standby(Optional.empty(), Optional.empty(), Optional.empty())));
        assertThat(stored().has(LaterVersion.FIELD)).isTrue();
        assertThat(stored().path("assignment").has(LaterVersion.FIELD)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"type\":\"LATER\"", "\"type\":\"FENCE\",\"later\":true"})
    void forgetsALastCommandOfALaterVersionButNotItsFencingToken(String action) throws IOException {
        String json = HoldfastJson.jsonMapper().writeValueAsString(RECORD);
        assertThat(fileWith(json).load()).isEqualTo(RECORD);

        assertThat(fileWith(json.replace("\"type\":\"FENCE\"", action)).load())
                .isEqualTo(RECORD.withLast(Optional.empty()));
    }

    @Test
    void replacesAFileThatWasDamagedAfterItWasLoaded() throws IOException {
        AgentRecordFile file = fileWith(LaterVersion.write(RECORD));
        file.load();
        Files.writeString(path(), "{");

        file.save(RECORD);

        assertThat(file.load()).isEqualTo(RECORD);
    }

    private AgentRecordFile fileWith(String json) throws IOException {
        Files.writeString(path(), json);
        return new AgentRecordFile(directory, FENCE.cluster(), FENCE.node());
    }

    private JsonNode stored() {
        return LaterVersion.JSON.readTree(path());
    }

    private Path path() {
        return directory.resolve("agent-record.json");
    }
}
