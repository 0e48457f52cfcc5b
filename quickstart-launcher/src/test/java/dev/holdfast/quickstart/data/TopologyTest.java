package dev.holdfast.quickstart.data;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopologyTest {

    @Test
    void acceptsOnlyTheTopologyThatCreatedTheDirectory(@TempDir Path directory) throws IOException {
        try (QuickstartDirectory data = QuickstartDirectory.open(directory)) {
            data.requireTopology("./quickstart");
            data.requireTopology("./quickstart");

            assertThatIOException()
                    .isThrownBy(() -> data.requireTopology("./quickstart --regions 2"))
                    .withMessageContaining("--data-dir");
        }
    }
}
