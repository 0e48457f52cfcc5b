package dev.holdfast.failover.clock;

import dev.holdfast.api.json.StoredFormat;
import org.junit.jupiter.api.Test;

class ClockHistoryFormatTest {

    @Test
    void storedFormatIsUnchanged() {
        StoredFormat.verify(ClockHistory.TYPE.kind(), ClockHistory.class);
    }
}
