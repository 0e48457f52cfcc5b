package dev.holdfast.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.topology.NodePhase;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Pins what a constant of a later version is read as. */
class UnknownConstantsTest {

    private static final JsonMapper TOLERANT = HoldfastJson.tolerantMapper();
    private static final JsonMapper STRICT = HoldfastJson.jsonMapper();
    private static final String LATER = "\"LATER\"";

    static final List<Enum<?>> FALLBACKS = List.of(
            NodeProblem.Type.UNKNOWN,
            Rejection.Code.UNKNOWN,
            HealthStatus.UNKNOWN,
            NodePhase.SYNCHRONIZING,
            ProbeOutcome.UNEXPECTED_RESPONSE,
            Promotable.NO,
            CommandOutcome.FAILED,
            ReplicationSlot.Kind.PHYSICAL,
            InstanceReport.State.RESTARTING,
            PortState.NOT_LISTENING);

    @ParameterizedTest
    @FieldSource("FALLBACKS")
    void fallsBackInReportsButNotInInput(Enum<?> fallback) {
        assertThat(TOLERANT.readValue(LATER, fallback.getDeclaringClass())).isEqualTo(fallback);
        assertThatThrownBy(() -> STRICT.readValue(LATER, fallback.getDeclaringClass()))
                .isInstanceOf(JacksonException.class);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {PostgresState.class, PostgresRole.class, FailoverPhase.class, FailoverPolicy.Durability.class})
    void neverGuessesAConstantOnWhichSafetyDepends(Class<?> type) {
        assertThatThrownBy(() -> TOLERANT.readValue(LATER, type)).isInstanceOf(JacksonException.class);
    }
}
