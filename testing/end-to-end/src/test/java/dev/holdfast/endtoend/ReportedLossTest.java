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

class ReportedLossTest {

    @Test
    void addsUpWhatWasLostWithEachFormerPrimary() {
        ReportedLoss loss = reported("""
                {"lost": [
                  {"node": "db-1", "transactions": 5, "bytes": 700},
                  {"node": "db-2", "transactions": 2, "bytes": 90}
                ]}
                """);

        assertThat(loss).isEqualTo(new ReportedLoss(7, 790));
        assertThat(reported("{\"lost\": []}")).isEqualTo(ReportedLoss.NOTHING);
    }

    @Test
    void aLossThatCouldNotBeReadIsNone() {
        assertThatThrownBy(() -> reported("{\"lost\": [{\"node\": \"db-1\"}]}")).hasMessageContaining("db-1");
    }

    /** Of rows whose writers were cut off just before the answer, there may be one for each of them. */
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
    void isRightWhenTheWritersMissAsMuchAndItMayBeLost(int missed, long transactions, long bytes, boolean right) {
        LedgerTraffic.Result traffic =
                new LedgerTraffic.Result(100, Collections.nCopies(missed, "row"), List.of(), 0, Duration.ZERO);

        assertThat(new ReportedLoss(transactions, bytes).isWhatWasCounted(traffic))
                .isEqualTo(right);
    }

    private static ReportedLoss reported(String report) {
        return ReportedLoss.of(JsonMapper.shared().readTree(report));
    }
}
