package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Json;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** The kinds of resources that the command knows. Declared kinds are in dependency order. */
public enum ResourceKind {
    REGION("regions", Type.DECLARED, "", "id NAME=spec/displayName spec/zones status/nodes"),
    HOST("hosts", Type.DECLARED, "", "id spec/region spec/zone spec/agent status/instances spec/capacity"),
    CLUSTER(
            "clusters",
            Type.DECLARED,
            "",
            "id spec/type status/redundancy READY=status/conditions/READY/status status/primary/primary"
                    + " status/primary/phase status/primary/epoch status/primary/durability"),
    NODE(
            "nodes",
            Type.DECLARED,
            "cluster region",
            "id spec/cluster status/role status/health STATE=status/adminState TRAFFIC=status/takesTraffic"
                    + " spec/region spec/zone spec/address"),
    APPLICATION(
            "applications",
            Type.DECLARED,
            "",
            "id READY=status/conditions/READY/status status/deployment status/paused"),
    SAFETY_RULE("safety-rules", Type.DECLARED, "", "id spec/controls spec/atLeast spec/masterSwitch status/builtIn"),
    DR_PLAN(
            "dr-plans",
            Type.DECLARED,
            "",
            "id READINESS=status/conditions/READY/reason spec/objectives/rto spec/objectives/rpo spec/description"),
    ALERT_RULE(
            "alert-rules",
            Type.DECLARED,
            "",
            "id spec/enabled spec/severity spec/pendingPeriod spec/threshold status/unit"),
    ALERT(
            "alerts",
            Type.STATE,
            "cluster state",
            "id severity rule state startedAt ACKNOWLEDGED-BY=acknowledgement/by silencedBy summary"),
    SILENCE("silences", Type.STATE, "", "id rule labels startsAt endsAt repeatEvery createdBy reason"),
    RECEIVER("receivers", Type.STATE, "", "id type state error"),
    ROUTING_CONTROL("routing-controls", Type.STATE, "", "id state share changedAt changedBy reason"),
    OBSERVER("observers", Type.STATE, "", "id location live isolated votes heartbeatAt"),
    BACKUP(
            "backups",
            Type.STATE,
            "cluster",
            "label type integrity completedAt timeline stopLsn BYTES=repositoryBytes snapshot verifiedAt"),
    SNAPSHOT(
            "snapshots",
            Type.STATE,
            "cluster",
            "NAME=snapshot label integrity completedAt timeline BYTES=repositoryBytes verifiedAt"),
    OPERATION(
            "operations",
            Type.HISTORY,
            "cluster state",
            "id type cluster node state PERCENT=progressPercent startedAt outcome"),
    FAILOVER(
            "failovers",
            Type.HISTORY,
            "cluster",
            "id kind state FROM=formerPrimary TO=primary startedAt outage DATA-LOSS=dataLossSummary"),
    INCIDENT("incidents", Type.HISTORY, "cluster", "id state startedAt outage uncertainty cause"),
    RESTORE("restores", Type.HISTORY, "cluster", "id cluster state PERCENT=progressPercent startedAt outcome"),
    DRILL("drills", Type.HISTORY, "", "id plan mode state RTO=rto/verdict RPO=rpo/verdict startedAt"),
    EVACUATION("evacuations", Type.HISTORY, "region", "id region cause phase PERCENT=moved startedAt status"),
    DEPLOYMENT("deployments", Type.HISTORY, "", "id application RELEASE=release/version state startedAt outcome");

    /** How resources of a kind come to exist. */
    public enum Type {
        /** Users declare them with manifests. They have a spec and a status. */
        DECLARED,
        /** They describe the present. */
        STATE,
        /** They record work, and are listed newest first. */
        HISTORY
    }

    private final String plural;
    private final Type type;
    private final String filters;
    private final String columns;

    ResourceKind(String plural, Type type, String filters, String columns) {
        this.plural = plural;
        this.type = type;
        this.filters = filters;
        this.columns = columns;
    }

    /** Returns the kind with this singular, plural or manifest name, ignoring case. */
    public static Optional<ResourceKind> find(String name) {
        return Stream.of(values())
                .filter(kind -> name.equalsIgnoreCase(kind.plural)
                        || name.equalsIgnoreCase(kind.singular())
                        || name.equalsIgnoreCase(kind.manifestName()))
                .findFirst();
    }

    /**
     * Parses a command-line argument.
     *
     * @throws TypeConversionException if there is no such kind
     */
    public static ResourceKind parse(String name) {
        return find(name)
                .orElseThrow(() -> new TypeConversionException(
                        "must be one of " + String.join(", ", new Names()) + " (got " + name + ")"));
    }

    /** Returns the name of the collection in the API, such as {@code dr-plans}. */
    public String plural() {
        return plural;
    }

    /** Returns a name such as {@code dr-plan}. */
    public String singular() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the value of {@code kind} in a manifest, such as {@code DrPlan}. */
    public String manifestName() {
        return Stream.of(name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    public Type type() {
        return type;
    }

    /** Returns whether users can delete resources of this kind. Alert rules are built in. */
    public boolean isDeletable() {
        return this == SILENCE || (type == Type.DECLARED && this != ALERT_RULE);
    }

    /** Returns the query parameters by which the list can be filtered. */
    public List<String> filters() {
        return filters.isEmpty() ? List.of() : List.of(filters.split(" "));
    }

    public List<Column> columns() {
        return Column.parse(columns);
    }

    /**
     * Returns the path of a resource, or of one of its subresources.
     *
     * @throws CommandException if the API only lists this kind
     */
    public ApiPath path(String id, String... subresource) {
        if (this == BACKUP || this == SNAPSHOT || this == OBSERVER) {
            throw CommandException.usage(plural + " can only be listed; use `holdfast get " + plural + "`");
        }
        List<String> segments = new ArrayList<>(List.of(plural));
        // The ID of a cluster's routing control is REGION/CLUSTER.
        segments.addAll(this == ROUTING_CONTROL ? List.of(id.split("/", 2)) : List.of(id));
        segments.addAll(List.of(subresource));
        return ApiPath.of(segments.toArray(String[]::new));
    }

    /** Returns a resource from the API for printing. A declared one gets its {@code kind}, which makes it a manifest. */
    public JsonNode toDocument(JsonNode resource) {
        return type == Type.DECLARED ? Json.object().put("kind", manifestName()).setAll(resource.asObject()) : resource;
    }

    /** The plural names, for completion and help. */
    public static final class Names implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Stream.of(values()).map(ResourceKind::plural).iterator();
        }
    }
}
