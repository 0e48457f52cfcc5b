package dev.holdfast.gateway.control.problem;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Configures problem responses on the control port. */
@Configuration(proxyBeanMethods = false)
public class ProblemConfiguration {

    @Bean
    ReactiveProblemWriter problemWriter(JsonMapper mapper) {
        return new ReactiveProblemWriter(mapper);
    }

    @Bean
    ProblemErrorHandler problemErrorHandler(ReactiveProblemWriter problemWriter) {
        return new ProblemErrorHandler(problemWriter);
    }
}
