package dev.holdfast.model.hook;

import static dev.holdfast.model.hook.RestartHook.CREDENTIAL;
import static dev.holdfast.model.hook.RestartHook.CREDENTIAL_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.Identity;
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
 * A webhook that is called with POST when a primary is replaced. The body describes the failover, and any 2xx status
 * means success. Transient failures are retried within {@code timeout}, with the same {@code Idempotency-Key}.
 *
 * @param name name, unique within the cluster
 * @param url HTTP or HTTPS URL that receives a POST. Must not contain credentials or a query.
 * @param when when the hook is called. A switchover waits for {@code BEFORE} hooks; a failover does not.
 * @param timeout total time allowed, including retries. Defaults to {@code 2s} for {@code BEFORE}, {@code 10s} for
 *     {@code AFTER}.
 * @param onFailure {@code CONTINUE} records the failure. {@code ABORT} aborts a switchover, but never a failover.
 *     Defaults to {@code CONTINUE}.
 * @param authorization value of the {@code Authorization} header. Responses mask it as {@code ***}; send {@code ***} to
 *     keep the stored value. Defaults to none.
 */
public record FailoverHook(
        @Identity
        @NotNull
        @Size(max = 63)
        @Pattern(
                regexp = "[a-z0-9]([a-z0-9-]*[a-z0-9])?",
                message = "must be lower-case letters, digits and hyphens, such as \"notify-on-call\"")
        String name,

        @NotNull
        @Size(max = 2048)
        @Pattern(regexp = "https?://[\\x21-\\x7e]+", message = "must be an http or https URL")
        String url,

        @NotNull When when,
        @DurationMin(millis = 100) @DurationMax(minutes = 1) Duration timeout,
        OnFailure onFailure,

        Optional<@Size(max = 4096) @Pattern(regexp = CREDENTIAL, message = CREDENTIAL_MESSAGE) Secret> authorization)
        implements SecretScope {

    /** When the hook is called. */
    public enum When {
        /**
         * A switchover waits for the hook before stopping the primary. A failover calls it in parallel with fencing.
         */
        BEFORE,
        /** After writes are acknowledged and verified again, or after the failover was aborted. */
        AFTER
    }

    /** The effect of a hook failure. */
    public enum OnFailure {
        /** The failure is recorded in the journal. */
        CONTINUE,
        /** A switchover is aborted before the primary is stopped. A failover continues. */
        ABORT
    }

    public FailoverHook {
        timeout = requireNonNullElse(timeout, when == When.AFTER ? Duration.ofSeconds(10) : Duration.ofSeconds(2));
        onFailure = requireNonNullElse(onFailure, OnFailure.CONTINUE);
    }

    @Override
    public Optional<String> secretKey() {
        return Optional.ofNullable(name);
    }

    @Override
    public Set<String> secretRecipients() {
        return SecretScope.origins(url);
    }
}
