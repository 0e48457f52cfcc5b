package dev.holdfast.model.topology;

import static dev.holdfast.model.topology.ClusterSpec.LABEL_NAME;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_NAME_MESSAGE;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_VALUE;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_VALUE_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.objects.DatabaseSpec;
import dev.holdfast.model.objects.HbaRecords;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.objects.ObjectNames;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.publication.Publication;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A cluster of PostgreSQL servers, each of which is run by an agent. One is the primary.
 *
 * @param id cluster ID. Optional; must match the path.
 * @param listeners TCP ports that the gateways open for this cluster. Defaults to none.
 * @param failover failover policy
 * @param parameters PostgreSQL parameters for all servers, by name. Numbers and booleans are stored as strings, booleans
 *     as {@code on} and {@code off}. Defaults to none.
 * @param primaryUpdateStrategy how parameters that need a restart take effect on the primary. With {@code UNSUPERVISED},
 *     Holdfast switches over, or restarts the primary if a switchover cannot apply them. With {@code SUPERVISED}, an
 *     operator does. Defaults to {@code UNSUPERVISED}.
 * @param roles roles by name. Removing one leaves the role unchanged. Defaults to none.
 * @param databases databases by name. Removing one leaves the database unchanged. Defaults to none.
 * @param hba {@code pg_hba.conf} records for clients on all servers, in order. They follow the records of Holdfast and of
 *     the agent's settings. Defaults to none.
 * @param initdb the locale, which cannot change once the cluster has a primary. If absent, a new cluster has the locale
 *     {@code C}.
 * @param backup backups and WAL archiving. Disabled by default.
 * @param bootstrap what happens if no node has a database. {@code INITDB} creates an empty one, and {@code RESTORE}
 *     waits for a restore. Defaults to {@code INITDB}.
 * @param poolers PgBouncer instances that are paused during a switchover. Defaults to none.
 * @param check health check. Defaults to a {@code POSTGRESQL} check.
 * @param drainTimeout time that a drain waits for open connections. Defaults to {@code 30s}.
 * @param publish publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default.
 * @param hibernated whether the servers are meant to be stopped. The cluster then raises no alert, runs no scheduled
 *     backup, and does not count toward the health of a region. Holdfast does not stop the servers. Defaults to
 *     {@code false}.
 * @param discoverZones whether agents report the zones of their nodes. The declared {@code zone} then applies only to a
 *     node that is new or moves to another region. Defaults to {@code false}.
 * @param labels labels that grants select, and that notifications carry, such as {@code team: shop}. Defaults to none.
 * @param availability availability objective, which enables the error budget and its alerts. Defaults to none.
 * @param nodes all declared nodes. Declared nodes that are omitted are removed. Defaults to none.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record PostgresClusterSpec(
        Optional<ClusterId> id,
        @Valid Listeners listeners,
        @Valid FailoverPolicy failover,

        @Size(max = MAX_PARAMETERS)
        Map<
                        @Pattern(regexp = PARAMETER_NAME_PATTERN, message = "must be a valid parameter name") String,
                        @NotNull @Size(max = MAX_VALUE_LENGTH) String>
                parameters,

        PrimaryUpdateStrategy primaryUpdateStrategy,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = MAX_OBJECTS)
        Map<@Pattern(regexp = ObjectNames.PATTERN, message = ObjectNames.MESSAGE) String, @NotNull @Valid RoleSpec>
                roles,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = MAX_OBJECTS)
        Map<@Pattern(regexp = ObjectNames.PATTERN, message = ObjectNames.MESSAGE) String, @NotNull @Valid DatabaseSpec>
                databases,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = MAX_OBJECTS)
        List<
                        @NotNull @Size(max = MAX_VALUE_LENGTH)
                        @Pattern(regexp = HbaRecords.PATTERN, message = HbaRecords.MESSAGE) String>
                hba,

        Optional<@Valid InitdbOptions> initdb,
        Optional<@Valid BackupSettings> backup,
        Bootstrap bootstrap,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 10)
        List<@NotNull @Valid Pooler> poolers,

        @Valid HealthCheck check,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration drainTimeout,
        Optional<@Valid Publication> publish,
        Boolean hibernated,
        Boolean discoverZones,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 16)
        Map<
                        @Pattern(regexp = LABEL_NAME, message = LABEL_NAME_MESSAGE) String,
                        @NotNull @Pattern(regexp = LABEL_VALUE, message = LABEL_VALUE_MESSAGE) String>
                labels,

        Optional<@Valid AvailabilityObjective> availability,
        @Size(max = 5000) List<@NotNull @Valid NodeSpec> nodes)
        implements ClusterSpec, PostgresClusterSpecBuilder.With {

    /** Sufficient in practice; PostgreSQL has between 300 and 400 parameters in total. */
    public static final int MAX_PARAMETERS = 200;

    /** Applies to each of roles, databases and {@code pg_hba.conf} records. */
    public static final int MAX_OBJECTS = 100;

    /** In characters. */
    public static final int MAX_VALUE_LENGTH = 1000;

    /** Matches parameter names in PostgreSQL's notation, including those of extensions. */
    public static final String PARAMETER_NAME_PATTERN = "[a-z_][a-z0-9_]{0,62}(\\.[a-z_][a-z0-9_]{0,62})?";

    /** A cluster with all defaults and no listeners. */
    public static final PostgresClusterSpec DEFAULT =
            PostgresClusterSpecBuilder.builder().build();

    /** How a cluster gets its database if no node has one. */
    public enum Bootstrap {
        /** An empty database is created. */
        INITDB,
        /** The cluster waits for a restore. */
        RESTORE
    }

    /** Who interrupts the primary for a change that needs a restart. */
    public enum PrimaryUpdateStrategy {
        /** Holdfast, as soon as all standbys run with the change. */
        UNSUPERVISED,
        /** An operator. */
        SUPERVISED
    }

    public PostgresClusterSpec {
        primaryUpdateStrategy = requireNonNullElse(primaryUpdateStrategy, PrimaryUpdateStrategy.UNSUPERVISED);
        listeners = requireNonNullElse(listeners, Listeners.NONE);
        failover = requireNonNullElse(failover, FailoverPolicy.DEFAULT);
        bootstrap = requireNonNullElse(bootstrap, Bootstrap.INITDB);
        poolers = requireNonNullElse(poolers, List.of());
        check = requireNonNullElse(check, HealthCheck.POSTGRESQL);
        drainTimeout = requireNonNullElse(drainTimeout, DEFAULT_DRAIN_TIMEOUT);
        hibernated = requireNonNullElse(hibernated, false);
        discoverZones = requireNonNullElse(discoverZones, false);
        labels = requireNonNullElse(labels, Map.of());
        nodes = requireNonNullElse(nodes, List.of());
        // A value may be null in the document. Validation reports that later.
        parameters = Collections.unmodifiableMap(new TreeMap<>(requireNonNullElse(parameters, Map.of())));
        roles = Collections.unmodifiableMap(new TreeMap<>(requireNonNullElse(roles, Map.of())));
        databases = Collections.unmodifiableMap(new TreeMap<>(requireNonNullElse(databases, Map.of())));
        hba = requireNonNullElse(hba, List.of());
    }

    /** Returns whether the cluster declares a role, a database, a {@code pg_hba.conf} record or a locale. */
    public boolean declaresObjects() {
        return !roles.isEmpty() || !databases.isEmpty() || !hba.isEmpty() || initdb.isPresent();
    }

    @Override
    public PostgresClusterSpec withIdAndNodes(Optional<ClusterId> newId, List<NodeSpec> newNodes) {
        return with().id(newId).nodes(newNodes).build();
    }

    @Override
    public Redundancy redundancy() {
        return Redundancy.ACTIVE_PASSIVE;
    }

    @Override
    public Optional<FailoverPolicy> failoverPolicy() {
        return Optional.of(failover);
    }

    @Override
    public boolean hasAgents() {
        return true;
    }

    /** Returns the declared parameters together with those that WAL archiving needs. */
    @Override
    public Map<String, String> effectiveParameters() {
        Map<String, String> all = new TreeMap<>(backup.isPresent() ? BackupSettings.PARAMETERS : Map.of());
        all.putAll(parameters);
        return all;
    }
}
