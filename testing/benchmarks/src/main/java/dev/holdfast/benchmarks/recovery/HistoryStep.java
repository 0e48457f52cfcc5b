package dev.holdfast.benchmarks.recovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The kinds of steps in a history, with their share in percent. */
enum HistoryStep {
    WRITE(35),
    CHANGE_SCHEMA(12),
    SWITCH_WAL(4),
    BACK_UP(11),
    TAKE_SNAPSHOT(2),
    DELETE_SNAPSHOT(2),
    CHANGE_RETENTION(2),
    CRASH_PRIMARY(1),
    SWITCH_OVER(1),
    RESTORE_IN_PLACE(2),
    STALL_ARCHIVER(2),
    DAMAGE_PAGE(1),
    REMOVE_FILE(2),
    HIDE_BACKUP_INFO(1),
    PREPARE(5),
    FINISH_PREPARED(5),
    REWIND_AFTER_PREPARE(1),
    CLOCK_AHEAD(1),
    CLOCK_BEHIND(1),
    FILL_WAL_VOLUME(1),
    USE_TABLESPACE(1),
    STOP_STANDBY(1),
    RESTORE_WITHOUT_HOLDFAST(2),
    CHECK_WINDOWS(2),
    CHECK_SNAPSHOT_AND_LATEST(2);

    private final int percent;

    HistoryStep(int percent) {
        this.percent = percent;
    }

    /** Returns random steps. Every hundred of them contain each kind with exactly its share. */
    static List<HistoryStep> schedule(int length, Random random) {
        List<HistoryStep> schedule = new ArrayList<>();
        while (schedule.size() < length) {
            List<HistoryStep> hundred = new ArrayList<>();
            for (HistoryStep step : values()) {
                hundred.addAll(Collections.nCopies(step.percent, step));
            }
            Collections.shuffle(hundred, random);
            schedule.addAll(hundred);
        }
        return List.copyOf(schedule.subList(0, length));
    }
}
