package dev.holdfast.model.secret;

import java.util.function.Function;

/** A value whose JSON has secrets embedded in other text. Its {@code @JsonValue} method must mask them. */
public interface SecretNotation {

    /** Returns the string or map to serialize, with each secret in the given form. */
    Object toNotation(Function<Secret, String> form);
}
