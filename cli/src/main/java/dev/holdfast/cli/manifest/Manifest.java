package dev.holdfast.cli.manifest;

import dev.holdfast.cli.resource.ResourceKind;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The declaration of one resource.
 *
 * @param version the version from which the spec was derived; empty if it may replace any version
 * @param spec the body of the resource's {@code PUT} request
 * @param source the file and line at which it starts
 */
record Manifest(ResourceKind kind, String id, Optional<Long> version, JsonNode spec, String source) {

    /** Returns a name such as {@code cluster/db}. */
    String name() {
        return kind.singular() + "/" + id;
    }

    /** Returns this manifest with the version of {@code resource}. A manifest without a version does not get one. */
    Manifest rebasedOn(JsonNode resource) {
        return new Manifest(kind, id, version.map(_ -> resource.path("version").asLong()), spec, source);
    }
}
