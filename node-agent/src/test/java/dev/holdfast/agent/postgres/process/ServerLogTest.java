package dev.holdfast.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogTest {

    @TempDir
    private Path directory;

    @Test
    void returnsLastLinesOrPlaceholder() throws Exception {
        ServerLog log = new ServerLog(directory.resolve("postgres.log"));
        log.rotate();
        assertThat(log.tail(2)).isEqualTo("(cannot read the log)");
        Files.writeString(directory.resolve("postgres.log"), "one\ntwo\nthree\n");
        assertThat(log.tail(2)).isEqualTo("two / three");
    }
}
