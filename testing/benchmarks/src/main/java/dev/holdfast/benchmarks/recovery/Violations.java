package dev.holdfast.benchmarks.recovery;

import java.util.HashSet;
import java.util.Set;

/** Prints and counts the distinct violations of a history. */
final class Violations {

    /** The names are those of the result line. */
    enum Kind {
        WRONG_RESTORES,
        FALSE_WINDOWS,
        GOOD_BACKUPS_LOST,
        WRONG_PRIMARIES,
        ARCHIVE_GAPS,
        STUCK_STANDBYS,
        BLOCKED_BACKUPS
    }

    private record Violation(Kind kind, String description) {}

    private final Set<Violation> found = new HashSet<>();

    void report(Kind kind, String description) {
        if (found.add(new Violation(kind, description))) {
            System.out.println("violation: " + description);
        }
    }

    int count(Kind kind) {
        return (int)
                found.stream().filter(violation -> violation.kind() == kind).count();
    }

    boolean isEmpty() {
        return found.isEmpty();
    }
}
