package dev.holdfast.api.backup;

import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.ClusterId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;

/** The backups of one cluster in a repository. The cluster's ID is the name of its pgBackRest stanza. */
public record BackupLocation(
        @NotNull ClusterId cluster, @NotNull @Valid BackupSettings settings) {

    /** Returns whether both refer to the same backups. */
    public boolean isSameAs(BackupLocation other) {
        return cluster.equals(other.cluster)
                && settings.repository()
                        .location()
                        .equals(other.settings.repository().location());
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "repository " + settings.repository().location() + " of cluster " + cluster;
    }
}
