package dev.holdfast.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.id.Identity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

class DocumentRewriterTest {

    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();

    record Limits(int size, Optional<String> note) {}

    record Item(@Identity String name, int weight) {}

    record Parent(Optional<Limits> limits, Optional<Item> item) {}

    record Labeled(Map<String, Limits> byName, TreeSet<String> tags) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Http.class, name = "HTTP"),
        @JsonSubTypes.Type(value = Tcp.class, name = "TCP")
    })
    sealed interface Check {}

    record Http(Limits limits) implements Check {}

    record Tcp(Limits limits) implements Check {}

    enum Code {
        PAUSED,
        @JsonEnumDefaultValue
        UNKNOWN
    }

    record Blocked(Code code, int attempts) {}

    record Sorted(List<Limits> items) {
        Sorted {
            items = items.stream().sorted(Comparator.comparingInt(Limits::size)).toList();
        }
    }

    @Test
    void keepsUnknownFieldsOfModifiedObjectsAtAnyDepth() {
        assertRewrite(
                Parent.class,
                "{'x': [1], 'limits': {'size': 1, 'x': {'y': null}}, 'item': {'name': 'a', 'weight': 1, 'x': 3}}",
                "{'limits': {'size': 2}, 'item': {'name': 'a', 'weight': 2}}",
                "{'x': [1], 'limits': {'size': 2, 'x': {'y': null}}, 'item': {'name': 'a', 'weight': 2, 'x': 3}}");
    }

    @Test
    void doesNotRestoreRemovedFieldsOrObjects() {
        assertRewrite(
                Parent.class,
                "{'limits': {'size': 1, 'note': 'n', 'x': 1}, 'item': {'name': 'a', 'weight': 1, 'x': 2}}",
                "{'limits': {'size': 1}}",
                "{'limits': {'size': 1, 'x': 1}}");
    }

    @Test
    void dropsUnknownFieldsOfAnObjectWithAnotherIdentity() {
        assertRewrite(
                Parent.class,
                "{'x': 1, 'item': {'name': 'a', 'weight': 1, 'x': 2}}",
                "{'item': {'name': 'b', 'weight': 1}}",
                "{'x': 1, 'item': {'name': 'b', 'weight': 1}}");
    }

    @Test
    void keepsUnknownFieldsOnlyWithinTheSameSubtype() {
        String stored = "{'type': 'HTTP', 'x': 1, 'limits': {'size': 1, 'x': 2}}";

        assertRewrite(
                Check.class,
                stored,
                "{'type': 'HTTP', 'limits': {'size': 2}}",
                "{'type': 'HTTP', 'x': 1, 'limits': {'size': 2, 'x': 2}}");
        assertRewrite(
                Check.class,
                stored,
                "{'type': 'TCP', 'limits': {'size': 1}}",
                "{'type': 'TCP', 'limits': {'size': 1}}");
    }

    @Test
    void followsListItemsThatAreMovedModifiedAddedAndRemoved() {
        assertRewrite(
                Item[].class,
                "[{'name': 'a', 'weight': 1, 'x': 'a'}, {'name': 'b', 'weight': 1, 'x': 'b'}, {'name': 'c', 'weight': 1, 'x': 'c'}]",
                "[{'name': 'd', 'weight': 1}, {'name': 'c', 'weight': 2}, {'name': 'b', 'weight': 1}]",
                "[{'name': 'd', 'weight': 1}, {'name': 'c', 'weight': 2, 'x': 'c'}, {'name': 'b', 'weight': 1, 'x': 'b'}]");
    }

    @Test
    void matchesItemsWithoutAnIdentityOnlyByContent() {
        assertRewrite(
                Limits[].class,
                "[{'size': 1, 'x': 'a'}, {'size': 2, 'x': 'b'}, {'size': 2, 'x': 'c'}]",
                "[{'size': 3}, {'size': 2}, {'size': 2}, {'size': 2}]",
                "[{'size': 3}, {'size': 2, 'x': 'b'}, {'size': 2, 'x': 'c'}, {'size': 2}]");
    }

    @Test
    void prefersEqualContentAndDoesNotGuessBetweenEqualIdentities() {
        String stored = "[{'name': 'a', 'weight': 1, 'x': 1}, {'name': 'a', 'weight': 2, 'x': 2}]";

        assertRewrite(
                Item[].class,
                stored,
                "[{'name': 'a', 'weight': 3}, {'name': 'a', 'weight': 1}]",
                "[{'name': 'a', 'weight': 3, 'x': 2}, {'name': 'a', 'weight': 1, 'x': 1}]");
        assertRewrite(Item[].class, stored, "[{'name': 'a', 'weight': 3}]", "[{'name': 'a', 'weight': 3}]");
    }

    @Test
    void treatsMapEntriesAndSetsAsKnownData() {
        assertRewrite(
                Labeled.class,
                "{'byName': {'a': {'size': 1, 'x': 1}, 'b': {'size': 1, 'x': 2}}, 'tags': ['q', 'p']}",
                "{'byName': {'b': {'size': 2}}, 'tags': ['p']}",
                "{'byName': {'b': {'size': 2, 'x': 2}}, 'tags': ['p']}");
    }

    @Test
    void keepsAnUnknownConstantUntilItIsReplaced() {
        String stored = "{'code': 'LATER', 'attempts': 1}";

        assertRewrite(Blocked.class, stored, "{'code': 'UNKNOWN', 'attempts': 2}", "{'code': 'LATER', 'attempts': 2}");
        assertRewrite(Blocked.class, stored, "{'code': 'PAUSED', 'attempts': 1}", "{'code': 'PAUSED', 'attempts': 1}");
    }

    @Test
    void neverChangesKnownFieldsEvenIfAConstructorReordersItems() {
        assertRewrite(
                Sorted.class,
                "{'items': [{'size': 2, 'x': 1}, {'size': 1}]}",
                "{'items': [{'size': 1}]}",
                "{'items': [{'size': 1}]}");
    }

    @Test
    void refusesToOverwriteAnUnknownSubtype() {
        Check next = new Tcp(new Limits(1, Optional.empty()));

        assertThatThrownBy(() -> new DocumentRewriter(JSON).rewrite("{\"type\": \"LATER\"}", next, Check.class))
                .isInstanceOf(JacksonException.class);
    }

    private static <T> void assertRewrite(Class<T> type, String stored, String next, String expected) {
        String rewritten = new DocumentRewriter(JSON).rewrite(json(stored), JSON.readValue(json(next), type), type);

        assertThat(JSON.readTree(rewritten)).isEqualTo(JSON.readTree(json(expected)));
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
