package dev.holdfast.agent.clock;

import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.NodeProblem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.time.Duration;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Implements {@link ClockApi}. */
@RestController
@RequestMapping(path = "/api/v1/agent", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
class ClockController {

    private static final String SOURCE = "clock";

    /** Outlasts a takeover by another replica of failover-service. */
    private static final Duration PROBLEM_RETENTION = Duration.ofMinutes(5);

    private final StoreClock clock;
    private final ProblemRegistry problems;

    ClockController(StoreClock clock, PostgresEngine engine) {
        this.clock = clock;
        this.problems = engine.problems();
    }

    @GetMapping("/clock")
    @Operation(
            summary = "Read the monotonic clock",
            description = "The first step of a comparison with the store's clock.")
    ClockApi.MonotonicTime readClock() {
        return clock.read();
    }

    @PutMapping("/clock")
    @Operation(
            summary = "Compare the host's clock with the store's",
            description =
                    "The agent remembers the store's time, and reports a skew of more than a second as a problem.")
    ClockSkew compareClock(@Valid @RequestBody ClockApi.StoreTime time) {
        clock.set(time);
        ClockSkew skew = clock.measureSkew().orElseThrow();
        if (skew.exceeds(ClockSkew.TOLERANCE)) {
            String description = "has clock skew: its clock is " + ClockSkew.describe(skew.offset());
            problems.report(SOURCE, new NodeProblem(NodeProblem.Type.CLOCK_SKEW, description), PROBLEM_RETENTION);
        } else if (skew.isWithin(ClockSkew.TOLERANCE)) {
            problems.clear(SOURCE);
        }
        return skew;
    }
}
