package dev.holdfast.region.deployment;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives the signals of the deployment alerts from the latest deployment of an application. */
final class DeploymentSignals {

    /** Ends the alert if no deployment follows, but lets a failure at night be seen on the next day. */
    private static final Duration FAILURE_RETENTION = Duration.ofHours(24);

    private DeploymentSignals() {}

    static List<Signal> of(Deployment latest, Instant now) {
        Map<String, String> labels = Signal.labelsOf(latest.application());
        String subject = "Deployment %s of version %s"
                .formatted(latest.id(), latest.release().version());
        boolean expired = latest.endedAt()
                .filter(end -> !now.isBefore(end.plus(FAILURE_RETENTION)))
                .isPresent();
        Optional<String> failed =
                expired ? Optional.empty() : latest.failure().map(reason -> subject + ": " + reason + ".");
        String activity = latest.state() == DeploymentState.HALTED ? "halted" : "waiting for analysis or instances";
        Optional<String> stalled = latest.stalledSince()
                .filter(since -> !now.isBefore(since.plus(latest.plan().progressDeadline())))
                .map(since -> "%s has been %s for %d s."
                        .formatted(
                                subject, activity, Duration.between(since, now).toSeconds()));
        return List.of(
                Signal.of(AlertType.DEPLOYMENT_FAILED, labels, failed),
                Signal.of(AlertType.DEPLOYMENT_STALLED, labels, stalled));
    }
}
