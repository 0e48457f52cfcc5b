package dev.holdfast.gateway.control.diagnosis;

import dev.holdfast.gateway.control.apiproxy.UpstreamService;
import dev.holdfast.gateway.control.status.StatusView;
import dev.holdfast.gateway.control.status.StatusView.ClusterStatus;
import dev.holdfast.model.id.ClusterId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What the control services have reported for one diagnosis.
 *
 * @param documents the resources that were read, by their paths below {@code /api/v1/}
 * @param failures the resources that could not be read
 */
record Reports(Map<String, JsonNode> documents, List<Failure> failures) {

    /** @param reason a sentence */
    record Failure(UpstreamService service, String path, String reason) {}

    static final String RISKS = "risks";
    static final String PROCESSES = "processes";
    static final String STORE = "store";

    /** Returns the paths that a diagnosis of this status reads, the most important first. */
    static List<String> pathsFor(StatusView status, boolean withInstallation) {
        return Stream.of(
                        withInstallation ? Stream.of(RISKS, PROCESSES, STORE) : Stream.of(RISKS),
                        status.clusters().stream()
                                .filter(Reports::isPostgres)
                                .flatMap(cluster -> Stream.of(replication(cluster.id()), readiness(cluster.id()))),
                        status.clusters().stream()
                                .filter(cluster -> cluster.primary().isPresent())
                                .map(cluster -> publication(cluster.id())))
                .flatMap(paths -> paths)
                .toList();
    }

    private static boolean isPostgres(ClusterStatus cluster) {
        return cluster.primary().flatMap(primary -> primary.guaranteed()).isPresent();
    }

    static String replication(ClusterId cluster) {
        return "clusters/" + cluster + "/replication";
    }

    static String readiness(ClusterId cluster) {
        return "clusters/" + cluster + "/readiness";
    }

    static String publication(ClusterId cluster) {
        return "clusters/" + cluster + "/publication";
    }

    /** Returns a missing node if the resource was not read. */
    JsonNode get(String path) {
        return documents.getOrDefault(path, MissingNode.getInstance());
    }

    /** Returns the text at a path such as {@code labels/node}, or an empty string. */
    static String text(JsonNode document, String path) {
        return document.at("/" + path).asString("");
    }
}
