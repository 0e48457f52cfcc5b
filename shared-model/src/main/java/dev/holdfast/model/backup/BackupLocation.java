package dev.holdfast.model.backup;

import dev.holdfast.model.id.ClusterId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;

/**
 * The backups of one cluster in a repository.
 *
 * @param selected the repository to use. If empty, a restore may use either, and everything else uses the first
 */
public record BackupLocation(
        @NotNull ClusterId cluster, @NotNull @Valid BackupSettings settings, Optional<RepositoryName> selected) {

    public BackupLocation(ClusterId cluster, BackupSettings settings) {
        this(cluster, settings, Optional.empty());
    }

    public RepositoryName name() {
        return selected.orElse(RepositoryName.FIRST);
    }

    /**
     * Returns the declaration of the repository.
     *
     * @throws IllegalStateException if the selected repository is not declared
     */
    public BackupRepository repository() {
        BackupRepository repository = settings.repositories().get(name());
        if (repository == null) {
            throw new IllegalStateException("backup." + name().field() + " is not declared");
        }
        return repository;
    }

    /** Returns the name under which the repository stores the cluster. */
    public String stanza() {
        return settings.pgbackrest().flatMap(PgBackRestOptions::stanza).orElse(cluster.value());
    }

    /** Returns the location with this selection, or empty if that repository is not declared. */
    public Optional<BackupLocation> select(Optional<RepositoryName> name) {
        return name.stream().allMatch(settings.repositories()::containsKey)
                ? Optional.of(new BackupLocation(cluster, settings, name))
                : Optional.empty();
    }

    /** Returns a location for each declared repository, in order. */
    public List<BackupLocation> all() {
        return settings.repositories().keySet().stream()
                .map(name -> new BackupLocation(cluster, settings, Optional.of(name)))
                .toList();
    }

    /** Returns the selected repository, or all if none is selected. */
    public List<BackupLocation> candidates() {
        return selected.isPresent() ? List.of(this) : all();
    }

    /** Returns the location of another cluster's backups in the same repositories, whose stanza is that cluster's ID. */
    public BackupLocation ofCluster(ClusterId other) {
        return other.equals(cluster)
                ? this
                : new BackupLocation(
                        other,
                        settings.withPgbackrest(settings.pgbackrest().map(PgBackRestOptions::withoutStanza)),
                        selected);
    }

    /** Returns whether both refer to the same backups. */
    public boolean isSameAs(BackupLocation other) {
        return stanza().equals(other.stanza())
                && repository().location().equals(other.repository().location());
    }

    /** Returns whether both refer to the same backups, unless their endpoints are different services. */
    public boolean mayBeSameAs(BackupLocation other) {
        return stanza().equals(other.stanza())
                && repository()
                        .locationWithoutEndpoint()
                        .equals(other.repository().locationWithoutEndpoint());
    }

    @Override
    public String toString() {
        return "repository " + repository().location() + " of cluster " + cluster
                + (stanza().equals(cluster.value()) ? "" : " (stanza " + stanza() + ")");
    }
}
