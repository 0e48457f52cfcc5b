package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import java.util.Map;

/** Identifies a condition. At most one alert fires for each key. */
public record AlertKey(AlertType rule, Map<String, String> labels) {

    public AlertKey {
        labels = Map.copyOf(labels);
    }

    public static AlertKey of(Signal signal) {
        return new AlertKey(signal.rule(), signal.labels());
    }
}
