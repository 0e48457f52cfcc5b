package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.replication.ConsistencyCheck;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * What a POSTGRESQL check asks in SQL once the server has answered. The session is kept from one check to the next, and can only
 * read.
 *
 * @param user who logs in, with {@link HealthCheck#authorization} as the password; {@code maximumLag} needs the role {@code
 *     pg_monitor}
 * @param database default {@code postgres}
 * @param tls whether TLS is demanded, with a certificate that is trusted and for the node's address unless {@link
 *     HealthCheck#tlsVerify} is off; default false: as the server likes
 * @param role default {@link Role#ANY}
 * @param maximumLag by how many bytes of the log a standby may be behind; default: any
 * @param query one SELECT that has to succeed; default: none
 * @param expected the first value that the query has to return, as text; default: any
 */
public record PostgresCheck(
        @NotBlank @Size(max = 63) String user,

        @Pattern(regexp = ".*\\S.*", message = "must not be blank") @Size(max = 63)
        String database,

        Boolean tls,
        Role role,
        Optional<@Min(0) Long> maximumLag,

        Optional<
                        @Size(max = ConsistencyCheck.LONGEST_SQL)
                        @Pattern(regexp = ConsistencyCheck.ONE_SELECT, message = ConsistencyCheck.IS_NOT_ONE_SELECT)
                        String>
                query,

        Optional<@Size(max = 4096) String> expected) {

    /** What a server has to be. */
    public enum Role {
        PRIMARY,
        STANDBY,
        ANY
    }

    @SuppressWarnings("OptionalAssignedToNull") // Absent in the document reaches the constructor as null.
    public PostgresCheck {
        database = requireNonNullElse(database, "postgres");
        tls = requireNonNullElse(tls, false);
        role = requireNonNullElse(role, Role.ANY);
        maximumLag = requireNonNullElse(maximumLag, Optional.empty());
        query = requireNonNullElse(query, Optional.empty());
        expected = requireNonNullElse(expected, Optional.empty());
    }
}
