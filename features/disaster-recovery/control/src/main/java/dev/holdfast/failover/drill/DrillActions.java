package dev.holdfast.failover.drill;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drplan.PlanActions;
import dev.holdfast.failover.drplan.ReadinessAssessor;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.RegionReport;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.store.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Performs the queries of drills. Calls block. */
@Component
public record DrillActions(PlanActions plans, ReadinessAssessor assessor, TrafficClient gateways) {

    /** The reports of the gateways that responded, by address, and the errors of the others. */
    record Sample(Map<String, GatewayTrafficView> reports, List<String> failures) {}

    /** Returns the failed regions and the evacuations in progress. If they are unknown, that is an incident too. */
    public List<String> regionIncidents() {
        List<String> incidents = new ArrayList<>();
        try {
            for (Region region : plans.store().read(StateView::regions)) {
                RegionReport status = plans.regionService().call(api -> api.regionStatus(region.id()));
                status.failure().ifPresent(reason -> incidents.add("region " + region.id() + " has failed: " + reason));
                status.evacuation().ifPresent(id -> incidents.add("evacuation " + id + " is in progress"));
            }
        } catch (RestClientException e) {
            incidents.add("the health of the regions is unknown: " + CallFailures.describe(e));
        }
        return incidents;
    }

    CallResult check(DrPlanSpec plan, DrStep step) {
        DrPlanReadiness readiness = assessor.assess(plan, List.of(step));
        String findings = readiness.checks().stream()
                .map(check -> " " + check.type() + " is " + check.status() + ": " + check.detail())
                .collect(Collectors.joining());
        String detail = "Not carried out." + (findings.isEmpty() ? " There is nothing to check." : findings);
        return isUsable(readiness) ? CallResult.succeeded(detail) : CallResult.failed(detail);
    }

    /**
     * Checks the regions and the plan, and then takes the baseline of the gateways' counters.
     *
     * @throws ProblemException during an incident
     */
    CallResult preflight(DrPlanSpec plan, Supplier<Sample> baseline) {
        DrillPlanner.requireNoIncident(regionIncidents());
        DrPlanReadiness readiness = assessor.assess(plan);
        if (!isUsable(readiness)) {
            return CallResult.failed("The plan is " + readiness.status() + ". " + readiness.describeFindings());
        }
        List<String> failures = baseline.get().failures();
        return failures.isEmpty()
                ? CallResult.succeeded(
                        "No incident is in progress, the plan is " + readiness.status() + " and all gateways respond.")
                : CallResult.failed("The error limit cannot be enforced: " + String.join("; ", failures) + ".");
    }

    /** A step that cannot be checked is no obstacle; a check that could not be completed is. */
    private static boolean isUsable(DrPlanReadiness readiness) {
        return readiness.checks().stream()
                .allMatch(check -> check.status().compareTo(DrPlanReadiness.Status.AT_RISK) <= 0);
    }

    Sample sampleTraffic() {
        TrafficClient.Responses<GatewayTrafficView> responses = gateways.query(GatewayApi::traffic);
        List<String> failures = new ArrayList<>();
        if (responses.received().isEmpty() && responses.failures().isEmpty()) {
            failures.add("no gateway is configured or discovered");
        }
        responses
                .failures()
                .forEach((address, failure) -> failures.add("gateway " + address + " did not respond: " + failure));
        return new Sample(responses.received(), failures);
    }
}
