package dev.holdfast.model.hook;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A webhook that restarts one node. It is called with POST and the JSON body
 * {@code {"operation", "cluster", "node", "address"}}. 200 and 204 mean that the old process has exited. 202 means that
 * the restart has begun; the call is then repeated with the same {@code Idempotency-Key} until the old process has
 * exited.
 *
 * @param url HTTP or HTTPS URL that receives a POST, with {@code {node}} substituted. Must not contain credentials or a
 *     query. 200 or 204 means that the old process has exited; after 202 the call is repeated.
 * @param timeout timeout of one call. Defaults to {@code 60s}.
 * @param authorization value of the {@code Authorization} header. Responses mask it as {@code ***}; send {@code ***} to
 *     keep the stored value. Defaults to none.
 */
public record RestartHook(
        @NotNull
        @Size(max = 2048)
        @Pattern(regexp = "https?://[\\x21-\\x7e]+", message = "must be an http or https URL")
        String url,

        @DurationMin(millis = 100) @DurationMax(hours = 1) Duration timeout,

        Optional<@Size(max = 4096) @Pattern(regexp = CREDENTIAL, message = CREDENTIAL_MESSAGE) Secret> authorization)
        implements SecretScope {

    /** Matches the value of an {@code Authorization} header. */
    public static final String CREDENTIAL = "[\\x21-\\x7e]([\\x20-\\x7e]*[\\x21-\\x7e])?";

    public static final String CREDENTIAL_MESSAGE = "must be visible ASCII, such as \"Bearer TOKEN\"";

    public RestartHook {
        timeout = requireNonNullElse(timeout, Duration.ofSeconds(60));
    }

    @Override
    public Set<String> secretRecipients() {
        return SecretScope.origins(url);
    }
}
