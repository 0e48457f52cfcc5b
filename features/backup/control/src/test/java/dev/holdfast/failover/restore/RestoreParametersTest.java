package dev.holdfast.failover.restore;

import dev.holdfast.api.json.StoredFormat;
import org.junit.jupiter.api.Test;

class RestoreParametersTest {

    @Test
    void storedParametersAreUnchanged() {
        StoredFormat.verify("restore-parameters", RestoreParameters.class);
    }
}
