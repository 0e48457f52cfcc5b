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
import tools.jackson.databind.node.ObjectNode;

/** The kinds of resources that the command knows. Declared kinds are in dependency order. */
public enum ResourceKind {
    REGION("regions", Type.DECLARED, "", "id NAME=displayName zones nodes"),
    HOST("hosts", Type.DECLARED, "", "id region zone agent instances capacity"),
    CLUSTER(
            "clusters",
            Type.DECLARED,
            "",
            "id declaration/redundancy primary/primary primary/phase primary/epoch primary/durability"),
    NODE(
            "nodes",
            Type.STATE,
            "cluster region",
            "id cluster role health STATE=adminState TRAFFIC=takesTraffic region zone address"),
    APPLICATION("applications", Type.DECLARED, "", "id deployment paused"),
    SAFETY_RULE("safety-rules", Type.DECLARED, "", "id controls atLeast masterSwitch builtIn"),
    DR_PLAN(
            "dr-plans",
            Type.DECLARED,
            "",
            "id readiness declaration/objectives/rto declaration/objectives/rpo declaration/description"),
    ALERT_RULE("alert-rules", Type.DECLARED, "", "id enabled severity pendingPeriod threshold unit"),
    ALERT(
            "alerts",
            Type.STATE,
            "cluster state",
            "id severity rule state startedAt ACKNOWLEDGED-BY=acknowledgement/by silencedBy summary"),
    SILENCE("silences", Type.STATE, "", "id rule labels endsAt createdBy reason"),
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
    RESTORE("restores", Type.HISTORY, "cluster", "id cluster state PERCENT=progressPercent startedAt outcome"),
    DRILL("drills", Type.HISTORY, "", "id plan mode state RTO=rto/verdict RPO=rpo/verdict startedAt"),
    EVACUATION("evacuations", Type.HISTORY, "region", "id region cause phase PERCENT=moved startedAt status"),
    DEPLOYMENT("deployments", Type.HISTORY, "", "id application RELEASE=release/version state startedAt outcome");

    /** How resources of a kind come to exist. */
    public enum Type {
        /** Users declare them with manifests. Nodes are part of their cluster's manifest. */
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
        return this == NODE || this == SILENCE || (type == Type.DECLARED && this != ALERT_RULE);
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

    /** Returns the manifest of a resource as the API returns it: its kind, its ID and the fields that users declare. */
    public ObjectNode toManifest(JsonNode resource) {
        ObjectNode manifest = Json.object().put("kind", manifestName()).put("id", Json.text(resource, "id"));
        if (resource.path("declaration") instanceof ObjectNode declaration) {
            return manifest.setAll(declaration);
        }
        return manifest.setAll(resource.asObject()).remove(statusFields());
    }

    /** Returns the fields that the server adds to the declaration, for kinds that do not nest the declaration. */
    private List<String> statusFields() {
        return switch (this) {
            case REGION -> List.of("version", "nodes");
            case HOST -> List.of("version", "instances");
            case SAFETY_RULE -> List.of("version", "builtIn");
            case ALERT_RULE -> List.of("description", "unit", "runbookUrl");
            default -> List.of("version");
        };
    }

    /** The plural names, for completion and help. */
    public static final class Names implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Stream.of(values()).map(ResourceKind::plural).iterator();
        }
    }
}
