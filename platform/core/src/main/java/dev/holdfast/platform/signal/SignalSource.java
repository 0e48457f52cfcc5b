package dev.holdfast.platform.signal;

import dev.holdfast.model.alert.Signal;
import java.util.List;

/** Supplies measurements for alert rules. Declare it as a bean to have {@link ReplicaReporter} publish them. */
public interface SignalSource {

    /** Returns the latest measurements without blocking. Called from any thread. */
    List<Signal> signals();
}
