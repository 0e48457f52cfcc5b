package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ReportedDataLossTest {

    @Test
    void sumsDataLossOfAllFormerPrimaries() {
        ReportedDataLoss loss = reported("""
                {"dataLoss": [
                  {"node": "db-1", "transactions": 5, "bytes": 700},
                  {"node": "db-2", "transactions": 2, "bytes": 90}
                ]}
                """);

        assertThat(loss).isEqualTo(new ReportedDataLoss(7, 790));
        assertThat(reported("{\"dataLoss\": []}")).isEqualTo(ReportedDataLoss.NONE);
    }

    @Test
    void rejectsUnmeasuredDataLoss() {
        assertThatThrownBy(() -> reported("{\"dataLoss\": [{\"node\": \"db-1\"}]}"))
                .hasMessageContaining("db-1");
    }

    /** Each writer may have one committed row whose acknowledgment it never received. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, true",
        "7, 7, 900, true",
        "7, 12, 900, true",
        "7, 6, 900, false",
        "7, 100, 9000, false",
        "7, 7, 0, false",
        "7, 7, 16777217, false"
    })
    void isConsistentWhenItMatchesMissingRowsWithinMaximumLag(
            int missing, long transactions, long bytes, boolean expected) {
        WriteTraffic.Result traffic =
                new WriteTraffic.Result(100, Collections.nCopies(missing, "row"), List.of(), 0, Duration.ZERO);

        assertThat(new ReportedDataLoss(transactions, bytes).isConsistentWith(traffic))
                .isEqualTo(expected);
    }

    private static ReportedDataLoss reported(String report) {
        return ReportedDataLoss.of(JsonMapper.shared().readTree(report));
    }
}
