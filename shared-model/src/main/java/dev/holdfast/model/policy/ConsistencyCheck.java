package dev.holdfast.model.policy;

import dev.holdfast.model.id.Identity;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/**
 * A query that must return the same result on the primary and its standbys.
 *
 * @param name name, unique within the cluster
 * @param database database in which the query runs
 * @param sql one SELECT, without a semicolon, that returns one row. Runs read-only with the privileges of
 *     {@code pg_read_all_data}.
 */
public record ConsistencyCheck(
        @Identity
        @NotNull
        @Size(max = 63)
        @Pattern(
                regexp = "[a-z0-9]([a-z0-9-]*[a-z0-9])?",
                message = "must be lower-case letters, digits and hyphens, such as \"orders-total\"")
        String name,

        @NotBlank @Size(max = 63) String database,

        @NotNull @Size(max = MAX_SQL_LENGTH) @Pattern(regexp = SINGLE_SELECT_PATTERN, message = SINGLE_SELECT_MESSAGE)
        String sql) {

    /** In characters. Longer queries belong in a view or function. */
    public static final int MAX_SQL_LENGTH = 2000;

    public static final String SINGLE_SELECT_PATTERN = "\\s*([Ss][Ee][Ll][Ee][Cc][Tt]|[Ww][Ii][Tt][Hh])\\b[^;]*";

    public static final String SINGLE_SELECT_MESSAGE =
            "must be a single SELECT without any semicolon, including a trailing one";
}
