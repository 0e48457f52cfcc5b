package dev.holdfast.api.gateway;

import java.time.Duration;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The outcomes of client requests, which each gateway serves on its control port. */
@HttpExchange("/api/v1/gateway/outcomes")
public interface RequestOutcomesApi {

    /** How long a gateway keeps the counts of a second. */
    Duration RETENTION = Duration.ofMinutes(5);

    /** @param seconds how far back to go */
    @GetExchange
    RequestOutcomesView outcomes(@RequestParam int seconds);
}
