package dev.holdfast.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.region.Layout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosingMessageTest {

    private static final Layout DEFAULT = new Layout(1, true, true, false);

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, false"})
    void hasAtMostFifteenLines(int regions, boolean compact) throws IOException {
        String text = text(new Layout(regions, true, compact, false), "data");

        assertThat(text).startsWith("ready: gateway=");
        assertThat(text.lines()).hasSizeLessThanOrEqualTo(15);
    }

    @Test
    void namesTheDataDirectoryInCommandsUnlessItIsTheDefault() throws IOException {
        assertThat(text(DEFAULT, ".holdfast")).contains("./holdfast status", "./quickstart demo  #");

        String quoted = "'" + home.resolve("other data") + "'";
        assertThat(text(DEFAULT, "other data"))
                .contains("./holdfast --quickstart " + quoted + " status", "./quickstart demo --data-dir " + quoted);
    }

    private String text(Layout layout, String directory) throws IOException {
        Secrets secrets = Secrets.open(home.resolve("secrets.json"), () -> "secret");
        return new ClosingMessage(home, home.resolve(directory), new Ports(0), layout, secrets).text();
    }
}
