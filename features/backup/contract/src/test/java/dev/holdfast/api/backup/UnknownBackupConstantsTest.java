package dev.holdfast.api.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Pins what a constant of a later version is read as. */
class UnknownBackupConstantsTest {

    static final List<Enum<?>> FALLBACKS = List.of(
            JobStatus.State.RUNNING,
            RepositoryListing.State.IN_PROGRESS,
            BackupIntegrity.CORRUPT,
            BackupDefect.Kind.FAILED_VERIFICATION);

    @ParameterizedTest
    @FieldSource("FALLBACKS")
    void fallsBackInReports(Enum<?> fallback) {
        assertThat(HoldfastJson.tolerantMapper().readValue("\"LATER\"", fallback.getDeclaringClass()))
                .isEqualTo(fallback);
    }
}
