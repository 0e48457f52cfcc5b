package dev.holdfast.cli.manifest;

import dev.holdfast.cli.resource.ResourceKind;
import tools.jackson.databind.JsonNode;

/**
 * The declaration of one resource.
 *
 * @param declaration the body of the resource's {@code PUT} request, without {@code kind} and {@code id}
 * @param source the file and line at which it starts
 */
record Manifest(ResourceKind kind, String id, JsonNode declaration, String source) {

    /** Returns a name such as {@code cluster/db}. */
    String name() {
        return kind.singular() + "/" + id;
    }
}
