package dev.holdfast.quickstart.data;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopologyTest {

    @Test
    void acceptsOnlyTheTopologyThatCreatedTheDirectory(@TempDir Path directory) throws IOException {
        try (QuickstartDirectory data = QuickstartDirectory.open(directory)) {
            data.requireTopology("./quickstart");
            Files.createFile(data.file("secrets.json"));
            data.requireTopology("./quickstart");

            assertThatIOException()
                    .isThrownBy(() -> data.requireTopology("./quickstart --regions 2"))
                    .withMessageContaining("--data-dir");
        }
    }

    @Test
    void recognizesTwoRegionsInADirectoryWithoutARecord(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("secrets.json"));
        Files.createDirectory(directory.resolve("host-east"));
        try (QuickstartDirectory data = QuickstartDirectory.open(directory)) {
            assertThatIOException()
                    .isThrownBy(() -> data.requireTopology("./quickstart"))
                    .withMessageContaining("holds the data of \"./quickstart --regions 2\"");
        }
    }
}
