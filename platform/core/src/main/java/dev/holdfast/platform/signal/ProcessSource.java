package dev.holdfast.platform.signal;

import dev.holdfast.api.version.ProcessView;
import java.time.Instant;
import java.util.List;

/** Supplies the processes that a replica is in contact with. Declare it as a bean to have them published. */
public interface ProcessSource {

    /** Returns what is already known, without blocking. Called from any thread. */
    List<ProcessView> processes(Instant now);
}
