package dev.holdfast.failover.drplan;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.client.HookRequest;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanAction;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.primary.api.PrimaryRequests;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Performs the actions of plans. Calls block. */
@Component
public record PlanActions(
        ClusterStateStore store,
        ServiceReplicas<RegionServiceApi> regionService,
        PrimaryRequests primaries,
        HookClientFactory hooks) {

    /**
     * Performs the action of a step.
     *
     * @throws RestClientException if a request to region-service fails
     */
    public CallResult perform(Operation operation, PlanRun run, String step, PlanAction action) {
        RegionCommands region = regionCommands(operation, run, step);
        return switch (action) {
            case PlanAction.Promote promote -> promote(promote);
            case PlanAction.SetControl set -> region.setControl(set.control(), set.setting(), set.expected());
            case PlanAction.Evacuate evacuate -> region.evacuate(evacuate.evacuation());
            case PlanAction.ReadScale read -> region.readScale(read.scale());
            case PlanAction.SetScale set ->
                region.setScale(set.scale(), set.scale().nodes(), Optional.empty());
            case PlanAction.CallHttp call -> callHttp(operation, run, call.step());
        };
    }

    public RegionCommands regionCommands(Operation operation, PlanRun run, String step) {
        return new RegionCommands(
                regionService, key(operation, step), operation.startedBy(), RunSnapshot.reason(run, operation.id()));
    }

    private static String key(Operation operation, String step) {
        return operation.id() + "/" + step;
    }

    private CallResult promote(PlanAction.Promote promote) {
        return primaries
                .submit(promote.cluster(), promote.request())
                .map(rejection -> switch (rejection.code()) {
                    case OPERATION_IN_PROGRESS, STALE_EPOCH -> CallResult.pending(rejection + ".");
                    case SLOTS_NOT_SYNCHRONIZED -> CallResult.pending(rejection + ". " + describeOverride(promote));
                    default -> CallResult.failed(rejection + ".");
                })
                .orElseGet(() -> CallResult.succeeded("The request was accepted."));
    }

    /** A plan never gives up slots by itself, because their consumers would miss changes. */
    private static String describeOverride(PlanAction.Promote promote) {
        String target = promote.request() instanceof OperatorRequest.Switchover switchover
                ? switchover.target().map(node -> " --to " + node).orElse("")
                : "";
        return "The step retries until its timeout, and continues after `holdfast switchover %s%s --force --reason TEXT`."
                .formatted(promote.cluster(), target);
    }

    private CallResult callHttp(Operation operation, PlanRun run, DrStep step) {
        DrStep.HttpCall call = step.http().orElseThrow();
        Optional<Secret> secret = store.read(view -> DrPlan.require(view, run.plan()))
                .declaration()
                .step(step.id())
                .flatMap(DrStep::secret);
        Map<String, Object> body = call.body()
                .orElseGet(() -> Map.of(
                        "plan", run.plan().value(),
                        "step", step.id(),
                        "operation", operation.id().toString(),
                        "drill", run.drill().isPresent()));
        HookRequest.Result response = new HookRequest(call.url(), secret, key(operation, step.id()), body)
                .send(hooks, step.effectiveTimeout());
        // The response body is not recorded, because it can echo the secret.
        String detail = response.status() == 0
                ? "POST " + call.url() + " got no response: " + response.detail()
                : "POST " + call.url() + " returned " + response.status() + ".";
        return response.succeeded() ? CallResult.succeeded(detail) : CallResult.failed(detail);
    }
}
