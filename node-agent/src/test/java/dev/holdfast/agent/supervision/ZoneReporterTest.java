package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeProblem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;

class ZoneReporterTest {

    private final ProblemRegistry problems = new ProblemRegistry(() -> 0);
    private final Deque<RestClientException> failures = new ArrayDeque<>();
    private final List<String> reports = new ArrayList<>();

    private ZoneReporter reporter(String zone) {
        ZoneReporter.TopologyApi topology = (cluster, node, request) -> {
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
            reports.add(cluster + " " + node + " " + request.zone());
        };
        return new ZoneReporter(topology, new ClusterId("db"), new NodeId("db-1"), zone, problems);
    }

    @Test
    void hasProblemUntilTheZoneIsAccepted() {
        ZoneReporter reporter = reporter("b");
        failures.add(new ResourceAccessException("refused"));
        reporter.report();
        assertThat(problems.current())
                .extracting(NodeProblem::description)
                .containsExactly("cannot report its zone: refused");
        assertThat(reporter.interval()).isEqualTo(Duration.ofSeconds(5));

        reporter.report();

        assertThat(reports).containsExactly("db db-1 b");
        assertThat(problems.current()).isEmpty();
        assertThat(reporter.interval()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void reportsLaterRejectionButNotLaterOutage() {
        ZoneReporter reporter = reporter("b");
        reporter.report();

        failures.add(new ResourceAccessException("refused"));
        reporter.report();
        assertThat(problems.current()).isEmpty();

        failures.add(new HttpClientErrorException(HttpStatus.NOT_FOUND));
        reporter.report();
        assertThat(problems.current()).hasSize(1);
    }

    @Test
    void reportsUnknownZoneAsProblem() {
        reporter("").report();

        assertThat(reports).isEmpty();
        assertThat(problems.current().getFirst().description()).contains("holdfast.agent.zone.id");
    }
}
