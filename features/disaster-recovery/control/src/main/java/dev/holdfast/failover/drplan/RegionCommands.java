package dev.holdfast.failover.drplan;

import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.access.OnBehalfOf;
import dev.holdfast.failover.drplan.RegionServiceApi.EvacuationStatus;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.RegionReport;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.failover.drplan.decision.Runbook;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.platform.client.CallHeaders;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.web.WriteRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;

/**
 * The changes that one step makes through region-service. Each write has an {@code Idempotency-Key} that depends only
 * on the operation, the step and the kind of request. Methods block, and throw {@link RestClientException}.
 *
 * @param key identifies the operation and the step
 * @param reason identifies the operation in routing controls and evacuations
 */
public record RegionCommands(ServiceReplicas<RegionServiceApi> service, String key, String onBehalfOf, String reason) {

    CallResult setControl(RoutingControlId id, RoutingControlState setting, Revision expected) {
        RoutingControlRequest request =
                new RoutingControlRequest(setting.state(), setting.reducedShare(), Optional.of(reason));
        return write("control", Optional.of(VersionTag.of(expected)), api -> {
            id.cluster()
                    .ifPresentOrElse(
                            cluster -> api.setControl(id.region(), cluster, request),
                            () -> api.setControl(id.region(), request));
            return CallResult.succeeded("Set routing control " + id + " to " + setting + ".");
        });
    }

    /** Waits for an evacuation that is already in progress, such as the automatic one of a failed region. */
    CallResult evacuate(DrStep.Evacuation declared) {
        Map<String, Object> request = Map.of("plan", Runbook.evacuationPlan(declared), "reason", reason);
        RegionReport region = service.call(api -> api.regionStatus(declared.region()));
        String id = region.evacuation()
                .orElseGet(() -> write("evacuate", Optional.empty(), api -> api.evacuate(declared.region(), request))
                        .id());
        // A replayed response is out of date.
        EvacuationStatus evacuation = service.call(api -> api.evacuation(id));
        return switch (evacuation.phase()) {
            // The primaries of a failed region cannot switch over, and a later step may be the one that replaces them.
            case "EVACUATED" ->
                evacuation.remainingPrimaries().isEmpty() || region.failure().isPresent()
                        ? CallResult.succeeded(evacuation.describe())
                        : CallResult.pending(evacuation.describe());
            case "FAILING_BACK", "ENDED" -> CallResult.failed(evacuation.describe());
            default -> CallResult.pending(evacuation.describe());
        };
    }

    /**
     * Returns the traffic to a region that this operation has evacuated.
     *
     * @param control the routing control of the region, as last observed
     * @param immediately whether to skip the stages of a failback
     */
    public CallResult endEvacuation(RoutingControlView control, boolean immediately) {
        RegionReport region = service.call(api -> api.regionStatus(control.region()));
        EvacuationStatus evacuation = region.evacuation()
                .map(id -> service.call(api -> api.evacuation(id)))
                .filter(found -> found.reason().equals(Optional.of(reason)))
                .orElse(null);
        RoutingControlState setting = RoutingControlState.of(control);
        if (evacuation == null) {
            return CallResult.succeeded("No evacuation of this drill is in progress.");
        }
        if (region.failure().isPresent()) {
            return CallResult.failed("Region %s has failed (%s), so evacuation %s was not undone."
                    .formatted(control.region(), region.failure().get(), evacuation.id()));
        }
        int moved = setting.state() == ControlState.OFF ? 100 : 100 - setting.share();
        if (evacuation.moved() > 0 && evacuation.moved() != moved) {
            // The observation is stale, or an operator has changed the control, which ends the evacuation.
            return CallResult.pending(evacuation.describe());
        }
        if (evacuation.phase().equals("MOVING_PRIMARIES") || evacuation.phase().equals("DRAINING")) {
            return changeEvacuation(evacuation, "abort");
        }
        if (immediately) {
            setControl(control.id(), RoutingControlState.ON, control.version());
        } else if (evacuation.phase().equals("EVACUATED")) {
            return changeEvacuation(evacuation, "failback");
        }
        return CallResult.pending(evacuation.describe());
    }

    private CallResult changeEvacuation(EvacuationStatus evacuation, String action) {
        return CallResult.pending(write(
                        action,
                        Optional.empty(),
                        api -> api.changeEvacuation(evacuation.id(), action, Map.of("reason", reason)))
                .describe());
    }

    CallResult readScale(DrStep.Scale scale) {
        int nodes = nodesOf(service.call(api -> api.scale(scale.application(), scale.region())));
        return CallResult.succeeded("The instance count is " + nodes + ".").withValue(Integer.toString(nodes));
    }

    CallResult setScale(DrStep.Scale scale, int nodes, Optional<String> etag) {
        return write("scale", etag, api -> {
            // The plan declares the count, or the drill restores it, so even 0 is intended.
            api.setScale(
                    scale.application(), scale.region(), scale.application().value(), new ApplicationScale(nodes));
            return CallResult.succeeded(
                    "Scaled %s in region %s to %d.".formatted(scale.application(), scale.region(), nodes));
        });
    }

    /** Restores the instance count, unless someone has set another one since the step. */
    public CallResult restoreScale(DrStep.Scale scale, int previous) {
        ResponseEntity<ApplicationScale> current = service.call(api -> api.scale(scale.application(), scale.region()));
        int nodes = nodesOf(current);
        if (nodes == scale.nodes() && nodes != previous) {
            return setScale(
                    scale, previous, Optional.ofNullable(current.getHeaders().getETag()));
        }
        return CallResult.succeeded("The instance count of %s in region %s is %d%s."
                .formatted(
                        scale.application(),
                        scale.region(),
                        nodes,
                        nodes == previous ? ", as before" : "; it was changed outside the drill and is left as it is"));
    }

    private static int nodesOf(ResponseEntity<ApplicationScale> response) {
        return Objects.requireNonNull(response.getBody()).nodes();
    }

    private <R> R write(String kind, Optional<String> etag, Function<RegionServiceApi, R> request) {
        Map<String, String> headers = new HashMap<>();
        headers.put(OnBehalfOf.HEADER, onBehalfOf);
        headers.put(WriteRequest.IDEMPOTENCY_KEY_HEADER, key + "/" + kind);
        etag.ifPresent(tag -> headers.put(HttpHeaders.IF_MATCH, tag));
        return CallHeaders.with(headers, () -> service.call(request));
    }
}
