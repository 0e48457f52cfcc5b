package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.region.ApiTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

class RouteSecretsApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/shop";

    private MockMvcTester.MockMvcRequestBuilder putRoutes(String... routes) {
        return put(PATH, ("{'routes': [" + String.join(", ", routes) + "]}").replace('\'', '"'));
    }

    private List<String> storedSecrets() {
        Cluster cluster = store.<Optional<Cluster>>read(view -> view.cluster(new ClusterId("shop")))
                .orElseThrow();
        return SecretFields.of(cluster, Optional.empty()).stream()
                .map(field -> field.secret().reveal())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'filters': ['SetRequestHeader=Authorization, SECRET']}",
                "{'filters': ['AddRequestHeader=Key, SECRET']}",
                "{'filters': ['SetResponseHeader=Key, SECRET']}",
                "{'filters': ['AddResponseHeader=Key, SECRET, false']}",
                "{'filters': [{'name': 'SetRequestHeader', 'args': {'name': 'Key', 'VALUE': 'SECRET', 'value': 'SECRET'}}]}",
                "{'predicates': ['Header=Key, SECRET']}",
                "{'predicates': ['Query=key, SECRET']}",
                "{'predicates': [{'name': 'Cookie', 'args': {'name': 'key', 'regexp': 'SECRET'}}]}"
            })
    void masksValueAndKeepsIt(String route) {
        expectSuccess(putRoutes(route.replace("SECRET", "SECRET-old")));
        expectSuccess(putRoutes(route));
        Revision before = revision();
        String fetched = body(get(PATH));

        expectSuccess(put(
                PATH, HoldfastJson.jsonMapper().readTree(fetched).path("spec").toString()));
        expectSuccess(patch(PATH, "{}"));

        assertThat(revision()).isEqualTo(before);
        assertThat(storedSecrets()).containsExactly("SECRET");
        assertThat(fetched + body(get("/api/v1/journal"))).contains("***").doesNotContain("SECRET");
        assertThat(body(putRoutes(route.replace("SECRET", "SECRET{(")).exchange()))
                .contains("routes[0]")
                .doesNotContain("SECRET");
    }

    @Test
    void secretsFollowReorderedAndEditedRoutes() {
        String route = "{'id': '%s', 'pathPrefix': '%s', 'filters': ['SetRequestHeader=Key, %s']}";
        expectSuccess(putRoutes(route.formatted("a", "/a", "first"), route.formatted("b", "/b", "second")));

        expectSuccess(putRoutes(route.formatted("b", "/a", "***"), route.formatted("a", "/c", "***")));

        assertThat(storedSecrets()).containsExactly("second", "first");
        expectProblem(putRoutes(route.formatted("c", "/a", "***")), 422, "validation-failed", "routes[0].filters[0]");
    }

    @Test
    void doesNotMoveSecretToAnotherHeader() {
        expectSuccess(putRoutes("{'filters': ['SetRequestHeader=Key, SECRET']}"));

        expectProblem(
                putRoutes("{'filters': ['SetResponseHeader=Key, ***']}"),
                422,
                "validation-failed",
                "routes[0].filters[0]");
    }

    @Test
    void distinguishesRoutesByTheirSecrets() {
        String route = "{'predicates': ['Header=Key, %s']}";
        expectSuccess(putRoutes(route.formatted("a"), route.formatted("b")));
        expectSuccess(putRoutes(route.formatted("***"), route.formatted("***")));

        assertThat(storedSecrets()).containsExactly("a", "b");
        expectProblem(putRoutes(route.formatted("a"), route.formatted("a")), 422, "validation-failed", "routes[1]");
    }

    @Test
    void rejectsKeptValueWhoseVariableIsNoLongerDefined() {
        expectSuccess(putRoutes("{'predicates': ['Path=/{id}'], 'filters': ['SetRequestHeader=Id, {id}']}"));

        expectProblem(
                putRoutes("{'filters': ['SetRequestHeader=Id, ***']}"),
                422,
                "validation-failed",
                "routes[0].filters[0]");
    }
}
