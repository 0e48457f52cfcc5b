package dev.holdfast.model.objects;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/**
 * A PostgreSQL role that Holdfast creates and keeps as declared. It is never a superuser.
 *
 * @param password password of the role. Returned as {@code ***}, which keeps the stored one. If absent, the role's
 *     password is left unchanged.
 * @param login whether the role can log in. Defaults to {@code true}.
 * @param createDatabase whether the role can create databases. Defaults to {@code false}.
 * @param createRole whether the role can create other roles. Defaults to {@code false}.
 * @param replication whether the role can stream changes, as change data capture does. Defaults to {@code false}.
 * @param connectionLimit maximum number of concurrent connections to each server. Defaults to no limit.
 * @param memberOf all roles of which this role is a member, such as {@code pg_monitor}. Other memberships are revoked.
 *     If absent, memberships are left unchanged.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record RoleSpec(
        Optional<@Size(min = 1, max = 1024) Secret> password,
        Boolean login,
        Boolean createDatabase,
        Boolean createRole,
        Boolean replication,
        Optional<@Min(0) Integer> connectionLimit,
        Optional<
                        @Size(max = 50) List<
                                @NotNull @Pattern(regexp = ObjectNames.PATTERN, message = ObjectNames.MESSAGE) String>>
                memberOf)
        implements RoleSpecBuilder.With {

    /** A role that can log in, and whose password and memberships are not managed. */
    public static final RoleSpec DEFAULT = RoleSpecBuilder.builder().build();

    public RoleSpec {
        login = requireNonNullElse(login, true);
        createDatabase = requireNonNullElse(createDatabase, false);
        createRole = requireNonNullElse(createRole, false);
        replication = requireNonNullElse(replication, false);
    }
}
