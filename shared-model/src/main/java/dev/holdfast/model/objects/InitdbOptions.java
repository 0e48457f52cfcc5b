package dev.holdfast.model.objects;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/**
 * The locale with which a cluster is initialized, and which its databases inherit. The encoding is always UTF-8.
 *
 * @param locale name of the locale, such as {@code en_US.UTF-8} for {@code LIBC}, {@code de-DE} for {@code ICU}, or
 *     {@code C.UTF-8} for {@code BUILTIN}. It must be available on every node.
 * @param localeProvider library that sorts and classifies text. {@code ICU} requires PostgreSQL 15, and
 *     {@code BUILTIN} PostgreSQL 17. Defaults to {@code LIBC}.
 */
public record InitdbOptions(
        @NotNull
        @Pattern(
                regexp = "[A-Za-z][A-Za-z0-9_.@=;-]{0,99}",
                message = "must be the name of a locale, such as en_US.UTF-8")
        String locale,

        LocaleProvider localeProvider) {

    /** The locale providers of PostgreSQL. */
    public enum LocaleProvider {
        LIBC,
        ICU,
        BUILTIN
    }

    public InitdbOptions {
        localeProvider = requireNonNullElse(localeProvider, LocaleProvider.LIBC);
    }
}
