package dev.holdfast.model.secret;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A credential in a document. It is a string in one of three forms:
 *
 * <ul>
 *   <li>{@code secret-file:NAME} refers to a file, which is read whenever the value is needed.
 *   <li>{@code ***} is the mask. In a request, it stands for the stored secret.
 *   <li>Any other string is the value itself.
 * </ul>
 *
 * <p>{@link #toString} and every mapper write a value as the mask, unless the mapper is configured to write secrets.
 * Immutable.
 */
public final class Secret implements SecretNotation {

    /** The start of a reference to a file. */
    public static final String FILE_PREFIX = "secret-file:";

    public static final Secret MASK = new Secret("***");

    private final String text;

    private Secret(String text) {
        this.text = requireNonNull(text);
    }

    /** Parses any of the three forms. */
    public static Secret of(String text) {
        return new Secret(text);
    }

    public boolean isMask() {
        return equals(MASK);
    }

    /** Returns the name of the file if this is a reference. The name has not been validated. */
    public Optional<String> file() {
        return text.startsWith(FILE_PREFIX) ? Optional.of(text.substring(FILE_PREFIX.length())) : Optional.empty();
    }

    /** Returns the value for validation; empty for the mask and for a reference. */
    public Optional<String> inlineValue() {
        return isMask() || text.startsWith(FILE_PREFIX) ? Optional.empty() : Optional.of(text);
    }

    /**
     * Returns the value. Where the secret can be a reference, call {@code SecretFiles.reveal} instead.
     *
     * @throws IllegalStateException if this is the mask or a reference
     */
    public String reveal() {
        return inlineValue()
                .orElseThrow(() -> new IllegalStateException("cannot use " + this + " as a secret's value"));
    }

    /**
     * Returns the value or the reference, from which {@link #of} restores this secret.
     *
     * @throws IllegalStateException if this is the mask, because storing it would destroy the secret
     */
    public String storedForm() {
        if (isMask()) {
            throw new IllegalStateException("cannot store " + this + " in place of a secret");
        }
        return text;
    }

    @Override
    public String toNotation(Function<Secret, String> form) {
        return form.apply(this);
    }

    /** Returns the reference, or else the mask. */
    @JsonValue
    @Override
    public String toString() {
        return text.startsWith(FILE_PREFIX) ? text : MASK.text;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Secret secret && text.equals(secret.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
