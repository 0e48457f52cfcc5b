package dev.holdfast.gateway.control.status;

import dev.holdfast.api.GatewayClusterView;
import dev.holdfast.api.GatewayTrafficView;
import dev.holdfast.api.NodeTrafficView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.activity.NodeActivity;
import dev.holdfast.gateway.distance.RegionDistances;
import dev.holdfast.gateway.forwarding.ClusterForwardings;
import dev.holdfast.gateway.overload.Admission;
import dev.holdfast.gateway.overload.QueueLimit;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Limits;
import dev.holdfast.model.topology.RegionId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** What this gateway does with the clusters' requests. */
@RestController
@Tag(name = "Gateway")
final class GatewayClustersController {

    private final Supplier<ClusterState> state;
    private final NodeActivity activity;
    private final ClusterForwardings forwardings;
    private final PlaceOfGateway place;

    /**
     * Where it stands.
     *
     * @param global whether regional gateways stand for nodes in what it routes by
     * @param region empty when it wasn't told
     */
    record PlaceOfGateway(boolean global, Optional<RegionId> region, RegionDistances distances) {

        private List<GatewayTrafficView.Distance> toOthers() {
            return distances.distances().entrySet().stream()
                    .map(region -> new GatewayTrafficView.Distance(
                            region.getKey(),
                            region.getValue()
                                    .time()
                                    .filter(_ -> region.getValue().isReached()),
                            100 * region.getValue().loss()))
                    .sorted(Comparator.comparing(GatewayTrafficView.Distance::region))
                    .toList();
        }
    }

    /**
     * @param state as this gateway routes by it
     */
    GatewayClustersController(
            Supplier<ClusterState> state, NodeActivity activity, ClusterForwardings forwardings, PlaceOfGateway place) {
        this.state = state;
        this.activity = activity;
        this.forwardings = forwardings;
        this.place = place;
    }

    @GetMapping("/api/v1/gateway/traffic")
    @Operation(operationId = "getTrafficByRegion", summary = "Get traffic by region")
    GatewayTrafficView traffic() {
        return new GatewayTrafficView(place.global(), place.region(), activity.ofRegions(), place.toOthers());
    }

    @GetMapping("/api/v1/gateway/clusters/{id}/nodes")
    @Operation(operationId = "getTrafficByNode", summary = "Get traffic by node")
    List<NodeTrafficView> nodes(@PathVariable ClusterId id) {
        return activity.ofCluster(id);
    }

    @GetMapping("/api/v1/gateway/clusters/{id}")
    @Operation(operationId = "getClusterConcurrency", summary = "Get cluster concurrency")
    GatewayClusterView cluster(@PathVariable ClusterId id) {
        ClusterState.Members members = state.get().clusters().get(id);
        if (members == null) {
            throw new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "There is no cluster " + id + ".");
        }
        int outstanding = members.nodes().stream()
                .mapToInt(node -> activity.of(node.id()).outstanding())
                .sum();
        Limits limits = members.cluster().settings().limits();
        Admission admission = forwardings.admission(id);
        return new GatewayClusterView(
                id,
                outstanding,
                Optional.of(admission.limit(limits)).filter(limit -> limit != QueueLimit.NONE),
                admission.isOverloaded(limits),
                forwardings.inPanic(id));
    }
}
