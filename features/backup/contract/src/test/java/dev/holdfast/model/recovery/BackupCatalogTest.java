package dev.holdfast.model.recovery;

import static dev.holdfast.model.recovery.Catalogs.within;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupCatalogTest {

    @Test
    void walMayEndOnlyInTheRestOfTheSegmentInWhichItsTimelineWasLeft() {
        Lsn fork = within(6);
        Timeline second =
                new Timeline(2, List.of(new Timeline.Start(1, Lsn.ZERO), new Timeline.Start(2, fork)), List.of());
        BackupCatalog catalog = Catalogs.catalog(List.of(), List.of(), second);

        assertThat(catalog.isJustAfterFork(1, fork)).isTrue();
        assertThat(catalog.isJustAfterFork(1, new Lsn(fork.value() - 1))).isFalse();
        assertThat(catalog.isJustAfterFork(1, within(7))).isFalse();
        assertThat(catalog.isJustAfterFork(2, fork)).isFalse();
    }
}
