package dev.holdfast.gateway.control.openapi;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first section of Swagger UI. It is not part of {@code docs/openapi.yaml}, because client generators create a
 * method for each tag of an operation.
 */
final class GettingStarted {

    private static final String TAG = "Getting started";

    private static final String DESCRIPTION = "What a new user needs, in order. Each operation is also in its own"
            + " section below. Generate clients from `/v3/api-docs`, which lists it once.";

    private static final List<String> OPERATION_IDS = List.of(
            "getSystemStatus",
            "getDiagnosis",
            "listClusters",
            "putCluster",
            "getFailoverReadiness",
            "startSwitchover",
            "listFailovers",
            "takeBackup",
            "getOperation",
            "startRestore");

    private GettingStarted() {}

    /** Tags the operations and moves their paths to the front, because Swagger UI keeps the order of the paths. */
    static JsonNode addTo(JsonNode document) {
        document.withArray("/tags").insertObject(0).put("name", TAG).put("description", DESCRIPTION);
        ObjectNode paths = document.withObject("/paths");
        ObjectNode ordered = document.asObject().putObject("paths");
        for (String id : OPERATION_IDS) {
            paths.forEachEntry((path, item) -> item.valueStream()
                    .filter(operation ->
                            operation.path("operationId").asString("").equals(id))
                    .forEach(operation -> {
                        operation.withArray("/tags").add(TAG);
                        ordered.set(path, item);
                    }));
        }
        ordered.setAll(paths);
        return document;
    }
}
