package dev.holdfast.api.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.StoredFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.ResolvableType;

class FeedRecordsTest {

    /** Gateways of another version read this format, from the feed and from their snapshot files. */
    @Test
    void matchesGoldenFile() {
        StoredFormat.verify("routing-feed", RoutingUpdate.class);
    }

    /** A gateway needs only the secrets that it sends or matches itself. */
    @Test
    void containsSecretsOnlyInRouteRules() {
        assertThat(pathsTo("Secret"))
                .isNotEmpty()
                .allMatch(
                        path -> path.endsWith(".routes.filters.secret") || path.endsWith(".routes.predicates.secret"));
    }

    @Test
    void searchReachesFieldsOfSubtypesAndCollections() {
        assertThat(pathsTo("RouteRule")).contains("update.state.clusters.routing.routes.filters");
    }

    /** Returns the paths of the fields in an update that hold a type with this simple name. */
    private static List<String> pathsTo(String simpleName) {
        return pathsTo(simpleName, "update", ResolvableType.forClass(RoutingUpdate.class))
                .toList();
    }

    private static Stream<String> pathsTo(String simpleName, String path, ResolvableType type) {
        Class<?> raw = type.toClass();
        if (raw.getSimpleName().equals(simpleName)) {
            return Stream.of(path);
        }
        if (raw.isRecord()) {
            return Stream.of(raw.getRecordComponents())
                    .flatMap(field -> pathsTo(
                            simpleName, path + "." + field.getName(), ResolvableType.forType(field.getGenericType())));
        }
        Stream<ResolvableType> inner = raw.isInterface() && raw.isSealed()
                ? Stream.of(raw.getPermittedSubclasses()).map(ResolvableType::forClass)
                : Stream.of(type.getGenerics());
        return inner.flatMap(other -> pathsTo(simpleName, path, other));
    }
}
