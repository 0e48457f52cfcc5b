package dev.holdfast.model.check;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.policy.ConsistencyCheck;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The SQL part of a POSTGRESQL check, which runs after the server has responded. The session is read-only and is reused
 * between checks.
 *
 * @param user login role. Its password is {@code check.authorization}. With {@code maximumLag}, it needs the role
 *     {@code pg_monitor}.
 * @param database database to connect to. Defaults to {@code postgres}.
 * @param tls whether TLS is required. Unless {@code check.tlsVerify} is false, the certificate must be trusted and
 *     match the node's address. Defaults to {@code false}, which leaves the choice to the server.
 * @param role required replication role. Defaults to {@code ANY}.
 * @param maximumLag maximum WAL lag of a standby, in bytes. Requires {@code pg_monitor}. Unlimited by default.
 * @param query one SELECT that must succeed. Defaults to none.
 * @param expected required first value of the result, as text. Defaults to any.
 */
public record PostgresCheck(
        @NotBlank @Size(max = 63) String user,

        @Pattern(regexp = ".*\\S.*", message = "must not be blank") @Size(max = 63)
        String database,

        Boolean tls,
        Role role,
        Optional<@Min(0) Long> maximumLag,

        Optional<
                        @Size(max = ConsistencyCheck.MAX_SQL_LENGTH)
                        @Pattern(
                                regexp = ConsistencyCheck.SINGLE_SELECT_PATTERN,
                                message = ConsistencyCheck.SINGLE_SELECT_MESSAGE)
                        String>
                query,

        Optional<@Size(max = 4096) String> expected) {

    /** The role that the server must have. */
    public enum Role {
        PRIMARY,
        STANDBY,
        ANY
    }

    public PostgresCheck {
        database = requireNonNullElse(database, "postgres");
        tls = requireNonNullElse(tls, false);
        role = requireNonNullElse(role, Role.ANY);
    }
}
