package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The cross-origin requests that a route allows (Fetch Standard, "CORS protocol"). In each list, {@code *} allows any
 * value.
 *
 * @param allowedOrigins origins such as {@code https://shop.example} or {@code https://*.shop.example}, or {@code *}
 *     for any
 * @param allowedMethods methods, or {@code *} for any. Defaults to GET, HEAD and POST.
 * @param allowedHeaders request headers that scripts may set. Defaults to {@code *}.
 * @param exposedHeaders additional response headers that scripts may read. Defaults to none.
 * @param allowCredentials whether requests may carry cookies. Defaults to false.
 * @param maxAge how long browsers may cache a preflight response. Defaults to 30m.
 */
public record CorsPolicy(
        @NotNull @Size(min = 1, max = 64)
        List<@NotNull @Pattern(regexp = ORIGIN, message = ORIGIN_MESSAGE) String> allowedOrigins,

        @Size(min = 1, max = 64)
        List<@NotNull @Pattern(regexp = "\\*|[A-Z-]{1,32}", message = "must be an upper-case method or \"*\"") String>
                allowedMethods,

        @Size(max = 64) List<@NotNull @Pattern(regexp = HEADER, message = HEADER_MESSAGE) String> allowedHeaders,
        @Size(max = 64) List<@NotNull @Pattern(regexp = HEADER, message = HEADER_MESSAGE) String> exposedHeaders,
        Boolean allowCredentials,
        @DurationMin @DurationMax(hours = 24) Duration maxAge) {

    public static final String ORIGIN =
            "\\*|[a-z][a-z0-9+.-]{0,31}://((\\*\\.)?[a-z0-9._-]{1,253}|\\[[0-9a-f:]{2,39}\\])(:[0-9]{1,5})?";
    public static final String ORIGIN_MESSAGE =
            "must be \"*\" or a lower-case origin without a path, such as https://shop.example or https://*.shop.example";
    public static final String HEADER = "\\*|[A-Za-z0-9._-]{1,128}";
    public static final String HEADER_MESSAGE = "must be a header name or \"*\"";

    public CorsPolicy {
        allowedMethods = requireNonNullElse(allowedMethods, List.of("GET", "HEAD", "POST"));
        allowedHeaders = requireNonNullElse(allowedHeaders, List.of("*"));
        exposedHeaders = requireNonNullElse(exposedHeaders, List.of());
        allowCredentials = requireNonNullElse(allowCredentials, false);
        maxAge = requireNonNullElse(maxAge, Duration.ofMinutes(30));
    }
}
