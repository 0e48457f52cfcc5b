package dev.holdfast.health.observer;

import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the secret files of health checks, so that checks never block on them. A cluster whose file is unusable is not
 * checked: that fault is the observer's, and a failed check would take healthy nodes out of service. Only
 * {@link #signals} is thread-safe.
 */
final class CheckResolver {

    private static final Logger log = LoggerFactory.getLogger(CheckResolver.class);

    private final SecretFiles files;
    private volatile Map<ClusterId, String> errors = Map.of();
    private boolean hasSeenReference;

    CheckResolver(SecretFiles files) {
        this.files = files;
    }

    /** Returns the check of each cluster that can be checked, with values in place of references. */
    Map<ClusterId, HealthCheck> resolve(ClusterState state) {
        Map<ClusterId, HealthCheck> checks = new HashMap<>();
        Map<ClusterId, String> failed = new TreeMap<>();
        state.clusters().forEach((id, snapshot) -> {
            try {
                HealthCheck declared = snapshot.cluster().spec().check();
                checks.put(id, SecretFields.map(declared, this::resolve));
            } catch (SecretFileException e) {
                String error = String.valueOf(e.getMessage());
                failed.put(id, error);
                if (!error.equals(errors.get(id))) {
                    log.error("not checking the nodes of cluster {}: {}", id, error);
                }
            }
        });
        errors = failed;
        return checks;
    }

    /** Returns a signal while a cluster is not checked, because its last verdicts would otherwise look current. */
    List<Signal> signals() {
        return errors.entrySet().stream()
                .limit(1)
                .map(error -> Signal.of(
                        AlertType.CONTROL_PLANE_DEGRADED,
                        Map.of(Signal.COMPONENT, "secret-files"),
                        Optional.of("An observer does not check cluster %s: %s."
                                .formatted(error.getKey(), error.getValue()))))
                .toList();
    }

    boolean hasSeenReference() {
        return hasSeenReference;
    }

    private Secret resolve(Secret secret) {
        hasSeenReference |= secret.file().isPresent();
        return Secret.of(files.revealHeader(secret));
    }
}
