package dev.holdfast.api.agent;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.objects.DatabaseSpec;
import dev.holdfast.model.objects.HbaRecords;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.objects.ObjectNames;
import dev.holdfast.model.objects.RoleSpec;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The declared objects for one node.
 *
 * @param hba all declared {@code pg_hba.conf} records, which replace the previous ones
 * @param roles by name; empty unless the node is the primary
 * @param databases by name; empty unless the node is the primary
 * @param initdb the declared locale, so that a node without data can report why {@code initdb} rejected it
 */
public record ObjectsRequest(
        @NotNull ClusterId cluster,
        @NotNull NodeId node,
        @NotNull List<@NotNull @Pattern(regexp = HbaRecords.PATTERN) String> hba,
        @NotNull Map<@Pattern(regexp = ObjectNames.PATTERN) String, @NotNull @Valid RoleSpec> roles,
        @NotNull Map<@Pattern(regexp = ObjectNames.PATTERN) String, @NotNull @Valid DatabaseSpec> databases,
        Optional<InitdbOptions> initdb) {}
