package dev.holdfast.platform.signal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.store.ReplicaReports;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaReporterTest {

    private final RecordedReports reports = new RecordedReports(new ArrayList<>());
    private Optional<String> problem = Optional.empty();
    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private final ReplicaReporter reporter =
            new ReplicaReporter(reports, "failover-service", "replica", List.of(this::signals), List.of(), () -> now);

    private record RecordedReports(List<Report> current) implements ReplicaReports {

        @Override
        public void publish(String replica, Report report) {
            current.add(report);
        }
    }

    @Test
    void withdrawsAProblemWithinASecondOfItsEnd() {
        problem = Optional.of("The standbys are being cloned.");
        runFor(Duration.ofSeconds(3));
        assertThat(publishedValues()).containsExactly(1L);

        problem = Optional.empty();
        runFor(Duration.ofSeconds(1));

        assertThat(publishedValues()).containsExactly(1L, 0L);
    }

    @Test
    void publishesALastingProblemAtTheNormalInterval() {
        problem = Optional.of("No standby is connected.");

        runFor(Duration.ofSeconds(30));

        assertThat(publishedValues()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void doesNotRecheckAReportWithoutProblems() {
        assertThat(reporter.report()).isEqualTo(Duration.ofSeconds(10));
    }

    private void runFor(Duration duration) {
        Instant end = now.plus(duration);
        while (now.isBefore(end)) {
            now = now.plus(reporter.report());
        }
    }

    private List<Signal> signals() {
        return List.of(Signal.of(AlertType.DURABILITY_WEAKENED, Map.of(Signal.CLUSTER, "db"), problem));
    }

    private List<Long> publishedValues() {
        return reports.current().stream()
                .map(report -> report.signals().getFirst().value())
                .toList();
    }
}
