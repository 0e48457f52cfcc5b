package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.store.ReplicaReports.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PostgresReplicaReportsTest {

    @Test
    void skipsOnlyTheSignalsOfUnknownRules() {
        Signal known = Signal.of(AlertType.NODE_PROBLEM, Map.of(), Optional.of("A problem."));
        Signal later = Signal.of(AlertType.BACKUP_STALE, Map.of(), Optional.empty());
        List<ProcessView> processes = List.of(ProcessView.unknown("later-service", "a"));
        String json = LaterVersion.write(new Report("failover-service", List.of(later, known), processes));

        assertThat(PostgresReplicaReports.read(json.replace("BACKUP_STALE", "LATER_RULE")))
                .isEqualTo(new Report("failover-service", List.of(known), processes));
    }
}
