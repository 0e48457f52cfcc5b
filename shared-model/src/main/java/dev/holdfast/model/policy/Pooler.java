package dev.holdfast.model.policy;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import dev.holdfast.model.traffic.NodeTls;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/**
 * A PgBouncer that connects to the cluster's read-write listener, and is paused during a switchover.
 *
 * @param address host and port of PgBouncer. A host name stands for all addresses that it resolves to.
 * @param user one of PgBouncer's {@code admin_users}
 * @param password password of the user. Returned as {@code ***}, which keeps the password stored for the same address.
 * @param databases names of the PgBouncer databases that lead to the cluster's read-write listener
 * @param tls requires TLS. By default, TLS is used without verification if PgBouncer offers it.
 */
public record Pooler(
        @Identity @NotNull Endpoint address,

        @NotNull @Pattern(regexp = NAME_PATTERN, message = NAME_MESSAGE)
        String user,

        Optional<@Size(min = 1, max = 1024) Secret> password,

        @NotNull @Size(min = 1, max = 20)
        List<@NotNull @Pattern(regexp = NAME_PATTERN, message = NAME_MESSAGE) String> databases,

        Optional<@Valid NodeTls> tls)
        implements SecretScope {

    private static final String NAME_PATTERN = "[A-Za-z0-9_.-]{1,63}";
    private static final String NAME_MESSAGE = "must be 1 to 63 letters, digits or any of _.-";

    @Override
    public Optional<String> secretKey() {
        return Optional.ofNullable(address).map(Endpoint::toString);
    }
}
