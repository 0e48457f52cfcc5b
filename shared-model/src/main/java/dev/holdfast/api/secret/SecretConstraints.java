package dev.holdfast.api.secret;

import dev.holdfast.model.secret.Secret;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code @Size} and {@code @Pattern} to the value of a secret. The mask and references are valid. The validators
 * are registered in {@code META-INF/services}.
 */
public final class SecretConstraints {

    private SecretConstraints() {}

    private static boolean satisfies(@Nullable Secret secret, Predicate<String> rule) {
        return secret == null || secret.inlineValue().stream().allMatch(rule);
    }

    /** Validates {@link Size}. */
    public static final class OfSize implements ConstraintValidator<Size, Secret> {

        private Predicate<String> rule = _ -> false;

        @Override
        public void initialize(Size size) {
            rule = value -> value.length() >= size.min() && value.length() <= size.max();
        }

        @Override
        public boolean isValid(@Nullable Secret secret, ConstraintValidatorContext context) {
            return satisfies(secret, rule);
        }
    }

    /** Validates {@link Pattern}, without flags. */
    public static final class OfPattern implements ConstraintValidator<Pattern, Secret> {

        private Predicate<String> rule = _ -> false;

        @Override
        public void initialize(Pattern pattern) {
            rule = java.util.regex.Pattern.compile(pattern.regexp()).asMatchPredicate();
        }

        @Override
        public boolean isValid(@Nullable Secret secret, ConstraintValidatorContext context) {
            return satisfies(secret, rule);
        }
    }
}
