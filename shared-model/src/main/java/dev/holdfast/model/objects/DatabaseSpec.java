package dev.holdfast.model.objects;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/**
 * A database that Holdfast creates if it is missing.
 *
 * @param owner role that owns the database. If absent, a new database belongs to the superuser, and an existing one
 *     keeps its owner.
 * @param extensions extensions to create, with those that they require. They are never updated or dropped. Defaults to
 *     none.
 */
public record DatabaseSpec(
        Optional<@Pattern(regexp = ObjectNames.PATTERN, message = ObjectNames.MESSAGE) String> owner,

        @Size(max = 50)
        List<@NotNull @Pattern(regexp = ObjectNames.PATTERN, message = ObjectNames.MESSAGE) String> extensions) {

    public DatabaseSpec {
        extensions = requireNonNullElse(extensions, List.of());
    }
}
