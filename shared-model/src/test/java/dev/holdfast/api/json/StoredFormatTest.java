package dev.holdfast.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredFormatTest {

    enum State {
        ON,
        OFF
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Sleep.class, name = "sleep"),
        @JsonSubTypes.Type(value = Stop.class, name = "stop")
    })
    sealed interface Action {}

    record Sleep(Duration duration) implements Action {}

    record Stop() implements Action {}

    record Document(
            NodeId node,
            @JsonProperty("count") long renamed,
            Optional<State> state,
            Map<String, Action> actions,
            List<Document> children) {}

    @Test
    void describesSerializedNamesTypesAndConstants() {
        assertThat(StoredFormat.describe(Map.of("doc", Document.class))).isEqualTo("""
                doc.actions{}(type=sleep).duration: duration
                doc.actions{}(type=stop): empty
                doc.children[]: recursive
                doc.count: long
                doc.node: string
                doc.state?: "OFF" | "ON"
                """);
    }
}
