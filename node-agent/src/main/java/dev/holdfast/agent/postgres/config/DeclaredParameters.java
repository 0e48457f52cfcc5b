package dev.holdfast.agent.postgres.config;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.agent.disk.JsonFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.NodeParameters.RejectedParameters;
import dev.holdfast.model.postgres.ServerParameters;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Persists the parameters that the cluster declares for this server: the desired set, and the last set with which the
 * server started. The agent reverts to the latter if the server cannot start with the former.
 */
public final class DeclaredParameters {

    private final JsonFile<StoredParameters> file;
    private final Map<String, String> agentParameters;

    public DeclaredParameters(EngineSettings settings) {
        this.file = new JsonFile<>(settings.logFile().resolveSibling("parameters.json"), StoredParameters.class);
        this.agentParameters = settings.parameters();
    }

    /**
     * The content of {@code parameters.json}.
     *
     * @param rejected the set that was last rolled back; empty after another set was requested
     * @param standbyMinimums the primary's values when this node was cloned, below which a standby does not start; cleared
     *     when parameters are requested
     * @param previous the previous desired set, for as long as a running server may still use it
     */
    @RecordBuilder
    public record StoredParameters(
            Map<String, String> desired,
            Map<String, String> lastKnownGood,
            Optional<RejectedParameters> rejected,
            Map<String, String> standbyMinimums,
            Optional<Map<String, String>> previous)
            implements DeclaredParametersStoredParametersBuilder.With {

        static final StoredParameters EMPTY =
                new StoredParameters(Map.of(), Map.of(), Optional.empty(), Map.of(), Optional.empty());

        public StoredParameters {
            desired = Map.copyOf(desired);
            lastKnownGood = Map.copyOf(lastKnownGood);
            standbyMinimums = Map.copyOf(requireNonNullElse(standbyMinimums, Map.of()));
            previous = previous.map(Map::copyOf);
        }

        /** Returns whether there is nothing to revert. */
        public boolean matchesLastKnownGood() {
            return desired.equals(lastKnownGood);
        }

        /** Returns the digest of the parameters, ignoring pending restarts. Empty while a change is incomplete. */
        public String digest() {
            return previous.isPresent() ? "" : ServerParameters.digest(desired);
        }

        /** Returns the names of the parameters that the declaration controls. */
        public Set<String> names() {
            Set<String> names = new HashSet<>(desired.keySet());
            names.addAll(lastKnownGood.keySet());
            return names;
        }
    }

    /**
     * Returns the stored parameters, which are empty if none have been saved.
     *
     * @throws PostgresException if {@code parameters.json} exists but cannot be read or parsed
     */
    public StoredParameters load() throws PostgresException {
        try {
            return file.read().orElse(StoredParameters.EMPTY);
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file.path() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the parameters to write to the configuration. The cluster's take precedence over the agent's.
     *
     * @throws PostgresException if {@code parameters.json} exists but cannot be read or parsed
     */
    public Map<String, String> effectiveParameters() throws PostgresException {
        Map<String, String> all = new HashMap<>(agentParameters);
        StoredParameters stored = load();
        all.putAll(stored.desired());
        stored.standbyMinimums().forEach((name, value) -> all.merge(name, value, DeclaredParameters::max));
        return all;
    }

    /**
     * Records the desired parameters before they are applied. The running server's values are unknown until
     * {@link #completeChange}.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void beginChange(Map<String, String> parameters) throws PostgresException {
        StoredParameters stored = load();
        Map<String, String> previous = stored.previous().orElse(stored.desired());
        save(new StoredParameters(
                parameters, stored.lastKnownGood(), Optional.empty(), Map.of(), Optional.of(previous)));
    }

    /**
     * Restores the parameters that were desired before the change.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void rollBack(StoredParameters before) throws PostgresException {
        Map<String, String> previous = before.previous().orElse(before.desired());
        save(before.withDesired(previous).withPrevious(Optional.of(previous)));
    }

    /**
     * Records that the server has loaded the desired parameters, or will load them when it starts.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void completeChange() throws PostgresException {
        save(load().withPrevious(Optional.empty()));
    }

    /**
     * Records the primary's values, because its clone does not start as a standby with lower ones.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void setStandbyMinimums(Map<String, String> primaryValues) throws PostgresException {
        save(load().withStandbyMinimums(primaryValues));
    }

    private static String max(String one, String other) {
        try {
            return Long.parseLong(one.strip()) >= Long.parseLong(other.strip()) ? one : other;
        } catch (NumberFormatException e) {
            return one; // The agent's value is not a plain number; PostgreSQL reports it if it is invalid.
        }
    }

    /**
     * Records that the server runs with all desired parameters.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void markKnownGood() throws PostgresException {
        StoredParameters stored = load();
        if (!stored.matchesLastKnownGood()) {
            save(stored.withLastKnownGood(stored.desired()));
        }
    }

    /**
     * Reverts to the parameters with which the server last started.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void revertToLastKnownGood(String reason) throws PostgresException {
        StoredParameters stored = load();
        RejectedParameters rejected = new RejectedParameters(ServerParameters.digest(stored.desired()), reason);
        save(stored.withDesired(stored.lastKnownGood())
                .withRejected(Optional.of(rejected))
                .withPrevious(Optional.empty()));
    }

    /**
     * Records that these parameters were rejected, without changing the desired ones.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, parsed or written
     */
    public void markRejected(Map<String, String> parameters, String reason) throws PostgresException {
        save(load().withRejected(Optional.of(new RejectedParameters(ServerParameters.digest(parameters), reason))));
    }

    /**
     * Replaces the stored parameters atomically.
     *
     * @throws PostgresException if {@code parameters.json} cannot be written, or its current content cannot be read or
     *     parsed
     */
    public void save(StoredParameters stored) throws PostgresException {
        try {
            file.write(stored);
        } catch (IOException e) {
            throw new PostgresException("Cannot write " + file.path() + ": " + e.getMessage(), e);
        }
    }
}
