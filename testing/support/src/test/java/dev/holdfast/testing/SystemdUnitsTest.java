package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdUnitsTest {

    @ParameterizedTest
    @CsvSource({
        "holdfast-control-plane, holdfast@",
        "holdfast-node-agent@, holdfast-node-agent",
        "holdfast-postgresql@, holdfast-postgresql"
    })
    void unitsOfOneProgramHaveTheSameSandbox(String unit, String sibling) throws IOException {
        assertThat(sandboxOf(unit)).isNotEmpty().containsExactlyInAnyOrderElementsOf(sandboxOf(sibling));
    }

    private static List<String> sandboxOf(String unit) throws IOException {
        return Files.readAllLines(SourceTree.ROOT.resolve("deploy/systemd/" + unit + ".service")).stream()
                .filter(line -> line.matches("(Capability|Lock|NoNew|Private|Protect|Restrict|SystemCall|UMask).*"))
                .toList();
    }
}
