package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.region.ApiTest;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DocumentFuzzIT extends ApiTest {

    private static final int DOCUMENTS = 10_000;

    @Test
    void everyRejectionNamesItsFieldAndChangesNothing() {
        Map<String, Integer> outcomes = new DocumentFuzzRunner(mvc, store).send(DOCUMENTS, this::restoreTopology);

        // Verify that the fuzzer still reaches every intended outcome.
        assertThat(outcomes)
                .containsKeys(
                        "accepted",
                        "malformed-document",
                        "unknown-field",
                        "invalid-value",
                        "validation-failed",
                        "node-is-primary",
                        "document-too-large",
                        "unsupported-media-type");
        assertThat(outcomes.get("accepted")).isLessThan(DOCUMENTS / 2);
    }

    /** Declares orders first, to release any node of shop that a fuzzed document has moved there. */
    private void restoreTopology() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        declareOrders();
        declareShop();
    }
}
