package dev.holdfast.benchmarks.recovery;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The kinds of steps in a history, with their share in percent. */
enum HistoryStep {
    WRITE(34),
    CHANGE_SCHEMA(14),
    SWITCH_WAL(6),
    BACK_UP(13),
    TAKE_SNAPSHOT(3),
    DELETE_SNAPSHOT(2),
    CHANGE_RETENTION(2),
    CRASH_PRIMARY(3),
    SWITCH_OVER(2),
    RESTORE_IN_PLACE(3),
    STALL_ARCHIVER(3),
    DAMAGE_PAGE(2),
    REMOVE_FILE(4),
    HIDE_BACKUP_INFO(1),
    CHECK_WINDOWS(5),
    CHECK_SNAPSHOT_AND_LATEST(3);

    private static final List<HistoryStep> WEIGHTED = Arrays.stream(values())
            .flatMap(step -> Collections.nCopies(step.percent, step).stream())
            .toList();

    private final int percent;

    HistoryStep(int percent) {
        this.percent = percent;
    }

    static HistoryStep next(Random random) {
        return WEIGHTED.get(random.nextInt(WEIGHTED.size()));
    }
}
