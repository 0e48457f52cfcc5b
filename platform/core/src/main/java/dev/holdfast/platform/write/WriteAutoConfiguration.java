package dev.holdfast.platform.write;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/** Configures the write pipeline of a control service. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import(StoreProblemAdvice.class)
public class WriteAutoConfiguration {
    @Bean
    IdempotencyHandler idempotency(Environment environment, JsonMapper mapper) {
        return new IdempotencyHandler(environment.getRequiredProperty("spring.application.name"), mapper);
    }
}
