package dev.holdfast.gateway.control.status;

import dev.holdfast.api.Page;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.model.id.NodeId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports the routing state of nodes on this gateway. */
@RestController
@RequestMapping("/api/v1/gateway")
@Tag(name = "Gateway")
record GatewayNodesController(Supplier<RoutingState> state, NodeActivity activity) {

    @GetMapping("/nodes/{id}")
    @Operation(operationId = "getNodeRoutingState", summary = "Get node routing state")
    GatewayNodeView node(@PathVariable NodeId id, Authentication caller, ServerHttpRequest request) {
        VisibleClusters.of(caller, request, state).require(id);
        return activity.nodeView(id);
    }

    /** Lists the nodes of all clusters, sorted by ID. */
    @GetMapping("/nodes")
    @Operation(
            operationId = "listNodeRoutingStates",
            summary = "List node routing states",
            description = "Sorted by ID.")
    Page<GatewayNodeView> nodes(
            @RequestParam Optional<NodeId> after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) int limit,
            Authentication caller,
            ServerHttpRequest request) {
        if (limit < 1 || limit > Page.MAX_LIMIT) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, "limit", "must be between 1 and " + Page.MAX_LIMIT);
        }
        List<NodeId> ids = VisibleClusters.of(caller, request, state)
                .nodes()
                .filter(id -> after.isEmpty() || id.compareTo(after.get()) > 0)
                .sorted()
                .limit(limit + 1L)
                .toList();
        List<GatewayNodeView> items =
                ids.stream().limit(limit).map(activity::nodeView).toList();
        Optional<String> next =
                ids.size() > limit ? Optional.of(ids.get(limit - 1).value()) : Optional.empty();
        return new Page<>(items, next);
    }
}
