package dev.holdfast.controller.release;

import dev.holdfast.cli.output.Json;
import dev.holdfast.controller.api.Progress;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reports whether a revision is in effect: in the log, and on the revision's Deployment. {@code Reconciling} and
 * {@code Stalled} are the conditions that Helm 4 and Flux wait for; see the kstatus library of Kubernetes SIG CLI.
 */
final class ReleaseStatus {

    private static final Logger log = LoggerFactory.getLogger(ReleaseStatus.class);

    /** Helm gives up at the first report of a failure, but pulling an image or creating an extension is retried after 10 s. */
    private static final Duration FAILURE_DELAY = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final InstantSource clock;
    private String logged = "";
    private String revision = "";
    private Optional<Instant> failingSince = Optional.empty();

    ReleaseStatus(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns the reported progress, in which a failure counts only after it has lasted. */
    Progress report(Release release, Progress observed) {
        if (observed.state() != Progress.State.FAILED
                || !revision.equals(release.settings().revision())) {
            failingSince = Optional.empty();
        }
        revision = release.settings().revision();
        Progress progress = observed;
        if (observed.state() == Progress.State.FAILED) {
            Instant since = failingSince.orElseGet(clock::instant);
            failingSince = Optional.of(since);
            progress = clock.instant().isBefore(since.plus(FAILURE_DELAY))
                    ? Progress.waiting(observed.reason())
                    : observed;
        }
        String message = switch (progress.state()) {
            case DONE -> "Revision " + revision + " is in effect";
            case WAITING -> "Revision " + revision + " is waiting: " + progress.reason();
            case FAILED -> "Revision " + revision + " cannot take effect: " + progress.reason();
        };
        if (!message.equals(logged)) {
            log.info("{}", message);
            logged = message;
        }
        publish(release, progress, message);
        return progress;
    }

    private void publish(Release release, Progress progress, String message) {
        var resource = client.apps().deployments().withName(release.statusName());
        Deployment status = resource.get();
        if (status == null) {
            return;
        }
        boolean isCurrent = status.getStatus() != null
                && status.getStatus().getConditions().stream()
                        .anyMatch(condition -> message.equals(condition.getMessage()));
        if (release.settings().writeStatus() && !isCurrent) {
            ObjectNode patch = Json.object();
            Map.of(
                            "InEffect",
                            Progress.State.DONE,
                            "Reconciling",
                            Progress.State.WAITING,
                            "Stalled",
                            Progress.State.FAILED)
                    .forEach((type, state) -> patch.withArray("/status/conditions")
                            .addObject()
                            .put("type", type)
                            .put("status", progress.state() == state ? "True" : "False")
                            .put("reason", "Holdfast")
                            .put("message", progress.state() == state ? message : "")
                            .put("lastUpdateTime", clock.instant().toString()));
            resource.subresource("status").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), Json.compact(patch));
        }
        if (progress.isDone() && status.getSpec().getReplicas() != 0) {
            client.genericKubernetesResources("apps/v1", "Deployment")
                    .withName(release.statusName())
                    .subresource("scale")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 0}}");
        }
    }
}
