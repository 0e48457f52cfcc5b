package dev.holdfast.agent.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.replication.FencingToken;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import org.junit.jupiter.api.Test;

class CommandWarmUpTest {

    @Test
    void acceptsEveryCommandOfPromotion() {
        try (ValidatorFactory validators = Validation.buildDefaultValidatorFactory()) {
            AgentRecord record =
                    new CommandWarmUp(HoldfastJson.jsonMapper(), validators.getValidator()).promoteImaginaryNode();

            assertThat(record.servesAsPrimary()).isTrue();
            assertThat(record.accepted()).isEqualTo(new FencingToken(1, 5));
        }
    }
}
