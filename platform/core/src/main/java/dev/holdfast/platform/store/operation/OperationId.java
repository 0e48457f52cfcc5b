package dev.holdfast.platform.store.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Identifies an operation. */
public record OperationId(@JsonValue UUID value) {

    /** Parses the output of {@link #toString}. Jackson and Spring find this method by its name. */
    @JsonCreator
    public static OperationId valueOf(String text) {
        return new OperationId(UUID.fromString(text));
    }

    /** Returns an ID that depends only on the name, so that every replica computes the same one. */
    public static OperationId derivedFrom(String name) {
        return new OperationId(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
