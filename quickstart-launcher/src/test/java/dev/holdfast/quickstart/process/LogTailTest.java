package dev.holdfast.quickstart.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {

    @Test
    void showsMessagesInsteadOfStackFrames(@TempDir Path directory) throws IOException {
        Path log = Files.writeString(
                directory.resolve("gateway.log"),
                "java.lang.IllegalStateException: remove the property\n"
                        + "\tat example.Main.main(Main.java:1)\n".repeat(30)
                        + "\t... 7 common frames omitted\n");

        assertThat(LogTail.of(log)).endsWith(":\n    java.lang.IllegalStateException: remove the property");
    }
}
