package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class OpenApiDocumentTest {

    private static final String SERVICE = """
            {"paths": {"/nodes": {"put": {
               "operationId": "putNode", "summary": "Put a node", "tags": ["Nodes"],
               "parameters": [{"name": "zone", "in": "query", "schema": {"example": "a"}}],
               "requestBody": {"content": {"application/json": {
                 "schema": {"$ref": "#/components/schemas/FIXTURES.Node.View"}}}}}}},
             "components": {"schemas": {
               "FIXTURES.Unused": {},
               "dev.holdfast.api.problem.Problem": {},
               "FIXTURES.Node.View": {"properties": {
                 "weight": {"type": "integer"},
                 "peer": {"$ref": "#/components/schemas/FIXTURES.Node.View"}}}}}}""".replace("FIXTURES", OpenApiDocumentTest.class.getName());

    private static final String OTHER_SERVICE =
            SERVICE.replace("/nodes", "/spares").replace("putNode", "putSpare");

    interface Node {

        /**
         * A node.
         *
         * @param weight traffic share
         * @param peer another node
         */
        record View(int weight, View peer, int share) {}
    }

    record NodeView() {}

    record Unused() {}

    private OpenApiDocument document;
    private JsonNode written;

    @BeforeEach
    void writeTwoServices(@TempDir Path docs) throws IOException {
        Path sources = Files.createDirectory(docs.resolve("openapi"));
        Files.writeString(sources.resolve("base.yaml"), "tags: [{name: Nodes}]");
        Files.writeString(sources.resolve("parameters.yaml"), "query: {zone: {description: Zone}}");
        Files.writeString(sources.resolve("examples.yaml"), "operations: {putNode: {body: {}}, putSpare: {body: {}}}");
        document = new OpenApiDocument(docs);
        document.write("one", SERVICE);
        document.write("two", OTHER_SERVICE);
        written = OpenApiDocument.YAML.readTree(docs.resolve("openapi.yaml"));
    }

    @Test
    void mergesServicesThatShareARecursiveSchema() {
        document.check("one", SERVICE);
        document.check("two", OTHER_SERVICE);

        assertThat(written.path("paths").propertyNames()).containsExactly("/nodes", "/spares");
        assertThat(written.at("/components/schemas").propertyNames()).containsExactly("NodeView", "Problem");
        assertThat(written.at("/components/schemas").findValuesAsString("$ref"))
                .containsOnly("#/components/schemas/NodeView");
    }

    @Test
    void describesPropertiesWithTheirJavadoc() {
        assertThat(written.at("/components/schemas/NodeView/properties").findValuesAsString("description"))
                .containsExactly("Traffic share.", "Another node.");
    }

    @Test
    void removesExamplesFromFilters() {
        assertThat(written.requiredAt("/paths/~1nodes/put/parameters").findValues("example"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "integer, string, /components/schemas/NodeView/properties/weight/type",
        "/nodes, /members, /paths//nodes",
        "weight, share, Node$View lacks a @param for share",
        "zone, rack, parameters.yaml lacks query.rack",
        "putNode, addNode, examples.yaml lacks a body for addNode",
        "summary, description, putNode lacks a summary",
        "Nodes, nodes-controller, base.yaml lacks the tag of putNode",
        "Unused, NodeView, two types have a schema named NodeView"
    })
    void rejectsUndocumentedChanges(String before, String after, String error) {
        assertThatThrownBy(() -> document.check("one", SERVICE.replace(before, after)))
                .hasMessageContaining(error);
    }

    @Test
    void rejectsSchemasThatDifferBetweenServices() throws IOException {
        document.write("two", OTHER_SERVICE.replace("integer", "string"));

        assertThatThrownBy(() -> document.check("one", SERVICE)).hasMessageContaining("NodeView/properties/weight");
    }

    @Test
    void rejectsDuplicateOperationIds() throws IOException {
        document.write("three", SERVICE.replace("/nodes", "/members"));

        assertThatThrownBy(() -> document.check("one", SERVICE)).hasMessageContaining("duplicate");
    }
}
