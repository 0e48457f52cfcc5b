package dev.holdfast.model.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/** Identifies an operation. */
public record OperationId(@JsonValue UUID value) {

    /** Parses the output of {@link #toString}. Jackson and Spring find this method by its name. */
    @JsonCreator
    public static OperationId valueOf(String text) {
        return new OperationId(UUID.fromString(text));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
