package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Renders a plan as a Markdown runbook that is usable without Holdfast's help. It contains no secrets. */
public final class Runbook {

    private Runbook() {}

    public static String render(DrPlan plan) {
        DrPlanSpec declaration = plan.declaration();
        StringBuilder text = new StringBuilder("# DR plan " + plan.id() + "\n\n");
        declaration.description().ifPresent(description -> text.append(description + "\n\n"));
        text.append("""
                | Objective | Limit |
                |---|---|
                | Recovery time (RTO) | %2$s |
                | Recovery point (RPO) | %3$s |

                ## Run the plan

                This is version %4$s. Set `CONTROL` to the URL of a gateway's control port, and `TOKEN` to your token.

                ```sh
                API=$CONTROL/api/v1
                OPS() { curl -sS -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' "$@"; }

                OPS $API/dr-plans/%1$s/readiness
                OPS $API/dr-plans/%1$s/executions -d '{"reason": "..."}'
                ```

                With the `id` in the response as `ID`, `OPS $API/operations/$ID` shows the progress, and
                `OPS -X POST $API/operations/$ID/cancel` stops the plan. Steps that have run are not undone.

                ## Steps

                To run the plan by hand instead, use the command of each step, and wait until its work has finished.
                """.formatted(
                        plan.id(),
                        Durations.format(declaration.objectives().rto()),
                        Durations.format(declaration.objectives().rpo()),
                        plan.version()));
        int number = 1;
        for (OperationStep ordered : PlanRun.orderedSteps(declaration)) {
            DrStep step = declaration.step(ordered.id()).orElseThrow();
            text.append("\n### %d. %s\n\n%s\n\n".formatted(number++, step.id(), describe(step)));
            if (step.acceptsDataLoss()) {
                text.append("**This step can discard acknowledged writes.**\n\n");
            }
            String after = ordered.dependsOn().isEmpty() ? "the start" : String.join(", ", ordered.dependsOn());
            text.append("- Runs after: %s\n- Timeout: %s; retries: %d\n"
                    .formatted(after, Durations.format(step.effectiveTimeout()), step.retries()));
            manualRequest(step).ifPresent(request -> text.append("\n```sh\n" + request + "\n```\n"));
        }
        return text.toString();
    }

    /** Returns an instruction of one sentence. */
    static String describe(DrStep step) {
        return switch (step.kind()) {
            case SWITCHOVER, FAILOVER -> {
                DrStep.Promotion promotion = step.promotion().orElseThrow();
                String verb = step.kind() == DrStep.Kind.SWITCHOVER ? "Switch" : "Fail";
                yield "%s over cluster %s to %s.".formatted(verb, promotion.cluster(), promotion.describeDestination());
            }
            case EVACUATION ->
                "Evacuate region " + step.evacuation().orElseThrow().region() + ".";
            case ROUTING_CONTROL -> {
                DrStep.Routing routing = step.routingControl().orElseThrow();
                yield "Set routing control %s to %s.".formatted(routing.control(), RoutingControlState.of(routing));
            }
            case SCALE -> {
                DrStep.Scale scale = step.scale().orElseThrow();
                yield "Scale application %s in region %s to %d, and wait until the instances are healthy."
                        .formatted(scale.application(), scale.region(), scale.nodes());
            }
            case RESTORE -> {
                DrStep.Restore restore = step.restore().orElseThrow();
                yield "Restore cluster %s from the backups of %s, up to %s."
                        .formatted(
                                restore.cluster(),
                                restore.origin(),
                                restore.target().describe());
            }
            case HTTP -> "Call " + step.http().orElseThrow().url() + " and expect a 2xx status.";
            case WAIT -> "Wait " + Durations.format(step.delay().orElseThrow()) + ".";
            case APPROVAL ->
                "Approval required: " + step.approval().orElseThrow().message();
        };
    }

    private static Optional<String> manualRequest(DrStep step) {
        return switch (step.kind()) {
            case SWITCHOVER, FAILOVER -> step.promotion().map(promotion -> promotionRequest(step.kind(), promotion));
            case EVACUATION ->
                step.evacuation()
                        .map(evacuation -> request(
                                "POST $API/regions/" + evacuation.region() + "/evacuations",
                                Map.of("plan", evacuationPlan(evacuation))));
            case ROUTING_CONTROL ->
                step.routingControl()
                        .map(routing -> request(
                                "PUT $API/routing-controls/" + routing.control(),
                                new RoutingControlRequest(routing.state(), routing.share(), Optional.empty())));
            case SCALE -> step.scale().map(Runbook::scaleRequest);
            case RESTORE -> step.restore().map(restore -> request("POST $API/restores", restore));
            case HTTP -> step.http().map(Runbook::hookRequest);
            case WAIT -> Optional.empty();
            case APPROVAL ->
                Optional.of(request("POST $API/operations/$ID/confirm", Map.of("step", step.id()))
                        + " # only in an execution");
        };
    }

    private static String scaleRequest(DrStep.Scale scale) {
        String url = "$API/applications/%s/regions/%s/scale".formatted(scale.application(), scale.region());
        return request(
                scale.nodes() == 0 ? "PUT \"" + url + "?confirm=" + scale.application() + "\"" : "PUT " + url,
                new ApplicationScale(scale.nodes()));
    }

    private static String promotionRequest(DrStep.Kind kind, DrStep.Promotion promotion) {
        Map<String, Object> body = new TreeMap<>();
        promotion.region().ifPresent(region -> body.put("target", "<a standby in " + region + ">"));
        promotion.target().ifPresent(target -> body.put("target", target));
        if (promotion.allowDataLoss()) {
            body.putAll(Map.of("allowDataLoss", true, "reason", "..."));
        }
        return request("POST $API/clusters/" + promotion.cluster() + "/" + kind.field(), body);
    }

    /** Returns the declared fields of region-service's {@code EvacuationPlan}. */
    public static Map<String, Object> evacuationPlan(DrStep.Evacuation evacuation) {
        Map<String, Object> plan = new TreeMap<>();
        evacuation.stages().ifPresent(stages -> plan.put("stages", stages));
        evacuation.hold().ifPresent(hold -> plan.put("hold", hold.toMillis() + "ms"));
        evacuation.movePrimaries().ifPresent(move -> plan.put("movePrimaries", move));
        return plan;
    }

    private static String request(String line, Object body) {
        return "OPS -X " + line + " -d " + Shell.quote(HoldfastJson.jsonMapper().writeValueAsString(body));
    }

    /** Does not use {@code OPS}, which would send the operator's token to the receiver. */
    private static String hookRequest(DrStep.HttpCall call) {
        return "curl -fsS -H 'Content-Type: application/json' -H \"Idempotency-Key: manual-$(date +%s)\""
                + (call.authorization().isPresent() ? " -H \"Authorization: ${HOOK_AUTHORIZATION:?}\" " : " ")
                + Shell.quote(call.url()) + " -d "
                + Shell.quote(
                        HoldfastJson.jsonMapper().writeValueAsString(call.body().orElse(Map.of())));
    }
}
