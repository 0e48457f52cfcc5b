package dev.holdfast.platform.write;

import dev.holdfast.platform.store.ClusterStateStore;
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
    WriteExecutor writeExecutor(ClusterStateStore store, Environment environment, JsonMapper mapper) {
        return new WriteExecutor(
                store, environment.getRequiredProperty("spring.application.name"), mapper, System::nanoTime);
    }
}
