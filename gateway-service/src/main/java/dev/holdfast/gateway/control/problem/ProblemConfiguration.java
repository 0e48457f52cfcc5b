package dev.holdfast.gateway.control.problem;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Configures problem responses on the control port. */
@Configuration(proxyBeanMethods = false)
public class ProblemConfiguration {

    @Bean
    ProblemWriter problemWriter(JsonMapper mapper) {
        return new ProblemWriter(mapper);
    }

    @Bean
    ProblemErrorHandler problemErrorHandler(ProblemWriter problemWriter) {
        return new ProblemErrorHandler(problemWriter);
    }
}
