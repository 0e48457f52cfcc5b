package dev.holdfast.platform.access;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.authentication.TokenIntrospector;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.web.GrantEnforcement;
import dev.holdfast.platform.web.SafetyOverride;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/** Denies a request with limited access unless it is known to concern only allowed clusters. */
final class ClusterAccessInterceptor implements HandlerInterceptor, GrantEnforcement {

    private static final Pattern RESOURCE = Pattern.compile("/api/v1/([a-z-]+)/\\{(\\w+)}.*");

    /** What every team needs to read, and reveals nothing about another team's clusters. */
    private static final Set<String> SHARED = Set.of(
            "/api/v1/regions",
            "/api/v1/regions/{id}",
            "/api/v1/observers",
            "/api/v1/alert-rules",
            "/api/v1/alert-rules/{id}",
            "/api/v1/failovers/pause");

    /** The resources that a team can create with PUT. Their handlers check again in the transaction. */
    private static final Set<String> DECLARABLE = Set.of("/api/v1/clusters/{id}", "/api/v1/nodes/{id}");

    private final ClusterStateStore store;
    private final Map<String, ClusterOwnership> owners;

    ClusterAccessInterceptor(ClusterStateStore store, List<ClusterOwnership> ofService) {
        this.store = store;
        this.owners = Stream.concat(
                        ofService.stream(),
                        Stream.of(
                                named("clusters"),
                                named("applications"),
                                named("snapshots"),
                                new ClusterOwnership(
                                        "nodes",
                                        (view, id) -> view.node(new NodeId(id)).map(Node::cluster)),
                                new ClusterOwnership("failovers", (_, id) -> FailoverIds.parseClusterId(id)),
                                new ClusterOwnership("incidents", (_, id) -> Incident.parseClusterId(id)),
                                operations("operations"),
                                operations("restores")))
                .collect(Collectors.toUnmodifiableMap(ClusterOwnership::collection, owner -> owner));
    }

    private static ClusterOwnership named(String collection) {
        return new ClusterOwnership(
                collection, (view, id) -> view.cluster(new ClusterId(id)).map(Cluster::id));
    }

    private static ClusterOwnership operations(String collection) {
        return new ClusterOwnership(
                collection,
                (view, id) -> view.operation(new OperationId(UUID.fromString(id)))
                        .flatMap(operation -> operation.subject().cluster()));
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Optional<TokenHolder> holder =
                TokenIntrospector.holderOf(SecurityContextHolder.getContext().getAuthentication());
        if (holder.isEmpty() || holder.get().grants().isEmpty()) {
            return true;
        }
        ClusterSelection selection = holder.get().clustersFor(request.getMethod(), request.getRequestURI());
        request.setAttribute(ClusterAccess.ATTRIBUTE, new ClusterAccess(selection));
        String pattern = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        Optional<ClusterId> id = findCluster(request, pattern);
        Optional<Map<String, String>> labels = id.flatMap(found -> store.read(view -> view.cluster(found)))
                .map(cluster -> cluster.spec().labels());
        if (labels.filter(holder.get().clustersWith(Scope.ADMIN)::includes).isPresent()) {
            SafetyOverride.allowForCurrentRequest();
        }
        boolean isRead = request.getMethod().equals("GET");
        boolean allowed = selection.all()
                || labels.filter(selection::includes).isPresent()
                || (id.isEmpty()
                        && DECLARABLE.contains(pattern)
                        && (isRead || request.getMethod().equals("PUT")))
                || (isRead && SHARED.contains(pattern))
                || (handler instanceof HandlerMethod method && method.hasMethodAnnotation(ChecksClusterAccess.class));
        if (!allowed) {
            throw selection.denial("this resource");
        }
        return true;
    }

    private Optional<ClusterId> findCluster(HttpServletRequest request, String pattern) {
        Matcher resource = RESOURCE.matcher(pattern);
        ClusterOwnership owner = resource.matches() ? owners.get(resource.group(1)) : null;
        if (owner == null
                || !(request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE)
                        instanceof Map<?, ?> variables)) {
            return Optional.empty();
        }
        String id = String.valueOf(variables.get(resource.group(2)));
        try {
            return store.read(view -> owner.cluster().apply(view, id));
        } catch (IllegalArgumentException e) {
            // The handler might read the same text as a valid ID.
            throw new ProblemException(ProblemCode.MALFORMED_REQUEST, "The ID in the path is malformed.");
        }
    }
}
