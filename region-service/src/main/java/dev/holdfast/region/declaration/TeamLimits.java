package dev.holdfast.region.declaration;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a caller whose access is limited to some clusters from taking what belongs to others. Only what a declaration
 * adds is checked, so a team can keep what an administrator has declared for it. No error names another cluster.
 *
 * <p>Every check throws {@link ProblemException} with {@code forbidden}, and passes if access is unlimited.
 */
public final class TeamLimits {

    private static final String REMEDY = "; choose another, or ask an administrator to declare it";

    private TeamLimits() {}

    /** Checks the declaration of a cluster, whose masked secrets have been replaced, except for its nodes. */
    public static void checkCluster(
            ClusterSelection access, List<Cluster> clusters, ClusterId id, ClusterSpec declared) {
        if (access.all()) {
            return;
        }
        Optional<Cluster> stored =
                clusters.stream().filter(cluster -> cluster.id().equals(id)).findFirst();
        if (!stored.stream().allMatch(access::includes) || !access.includes(declared.labels())) {
            throw access.denial("cluster " + id
                    + (stored.stream().allMatch(access::includes) ? " with the labels " + declared.labels() : ""));
        }
        Optional<ClusterSpec> before = stored.map(Cluster::spec);
        List<Cluster> foreign =
                clusters.stream().filter(cluster -> !access.includes(cluster)).toList();
        List<String> foreignHosts = foreign.stream()
                .flatMap(cluster ->
                        Stream.concat(matchesOf(cluster.spec()).map(Match::host), dnsNamesOf(cluster.spec())))
                .filter(host -> !host.equals(Route.ANY_HOST))
                .toList();
        Stream.concat(
                        added(declared, before, TeamLimits::matchesOf).map(Match::host),
                        added(declared, before, TeamLimits::dnsNamesOf))
                .forEach(host -> {
                    denyIf(host.equals(Route.ANY_HOST), "routes", "must each name a host");
                    denyIf(
                            foreignHosts.stream().anyMatch(other -> overlap(host, other)),
                            "routes",
                            "the host name " + host + " belongs to another team" + REMEDY);
                });
        List<String> foreignRepositories = foreign.stream()
                .flatMap(cluster -> repositoriesOf(cluster.spec()))
                .map(Stanza::location)
                .toList();
        added(declared, before, TeamLimits::repositoriesOf)
                .map(Stanza::location)
                .forEach(location -> denyIf(
                        foreignRepositories.stream()
                                .anyMatch(other -> location.startsWith(other) || other.startsWith(location)),
                        "backup",
                        "the repository " + location + " belongs to another team" + REMEDY));
        added(declared, before, TeamLimits::referencesOf)
                .forEach(other -> denyIf(
                        foreign.stream().map(Cluster::id).anyMatch(other::equals),
                        "(document)",
                        "the cluster " + other + " belongs to another team" + REMEDY));
        denyIf(
                stored.isEmpty()
                        && foreign.stream()
                                .flatMap(cluster -> referencesOf(cluster.spec()))
                                .anyMatch(id::equals),
                "id",
                "is still used by another team" + REMEDY);
        added(declared, before, TeamLimits::namespaceOf)
                .forEach(namespace -> denyIf(
                        foreign.stream()
                                .flatMap(cluster -> namespaceOf(cluster.spec()))
                                .anyMatch(namespace::equals),
                        "publish.kubernetes.namespace",
                        "belongs to another team" + REMEDY));
        checkSecretFiles(declared, before);
    }

    /** Checks nodes that are declared for the cluster. */
    public static void checkNodes(
            ClusterSelection access,
            List<Cluster> clusters,
            List<Node> nodes,
            ClusterId cluster,
            List<NodeSpec> declared) {
        if (access.all()) {
            return;
        }
        Set<ClusterId> allowed =
                clusters.stream().filter(access::includes).map(Cluster::id).collect(Collectors.toSet());
        Set<String> own = new HashSet<>();
        Set<String> foreign = new HashSet<>();
        for (Node node : nodes) {
            if (node.cluster().equals(cluster) || !allowed.contains(node.cluster())) {
                Set<String> endpoints = node.cluster().equals(cluster) ? own : foreign;
                endpoints.add(canonical(node.address()));
                node.failover().agent().map(TeamLimits::canonical).ifPresent(endpoints::add);
            }
        }
        declared.stream()
                .filter(Objects::nonNull)
                .flatMap(node -> Stream.concat(Stream.ofNullable(node.address()), node.agent().stream()))
                .forEach(address -> denyIf(
                        foreign.contains(canonical(address)) && !own.contains(canonical(address)),
                        "nodes",
                        "the address " + address + " belongs to another team" + REMEDY));
    }

    /** An IP address has several notations. Host names are not resolved. */
    private static String canonical(Endpoint endpoint) {
        try {
            return InetAddress.ofLiteral(endpoint.host()).getHostAddress() + " " + endpoint.port();
        } catch (IllegalArgumentException notAnAddress) {
            return endpoint.host().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "") + " " + endpoint.port();
        }
    }

    /** Checks the declaration of an application, whose instances can read their environment. */
    public static void checkApplication(ClusterSelection access, Object declared, Optional<?> stored) {
        if (!access.all()) {
            Set<String> known =
                    stored.stream().flatMap(TeamLimits::secretFilesOf).collect(Collectors.toSet());
            denyIf(
                    !secretFilesOf(declared).allMatch(known::contains),
                    "environment",
                    "only an administrator of all clusters can add a secret file");
        }
    }

    private static Stream<String> secretFilesOf(Object document) {
        return SecretFields.of(document, Optional.empty()).stream().flatMap(field -> field.secret().file().stream());
    }

    /** The files are shared by all teams, and a hook or a route could send their contents anywhere. */
    private static void checkSecretFiles(ClusterSpec declared, Optional<ClusterSpec> stored) {
        for (SecretFields.Field field : SecretFields.of(declared, stored)) {
            boolean unchanged = field.stored().equals(Optional.of(field.secret())) && !field.redirected();
            denyIf(
                    field.secret().file().isPresent() && !unchanged,
                    field.path(),
                    "only an administrator of all clusters can add a secret file, or change its recipient");
        }
    }

    private static <T> Stream<T> added(
            ClusterSpec declared, Optional<ClusterSpec> before, Function<ClusterSpec, Stream<T>> values) {
        Set<T> known = before.stream().flatMap(values).collect(Collectors.toSet());
        return values.apply(declared).filter(value -> !known.contains(value));
    }

    /** What decides which requests a route gets. Teams can share a host name if an administrator declares their routes. */
    private record Match(String host, String pathPrefix, List<RouteRule> predicates, Optional<Integer> order) {}

    private static Stream<Match> matchesOf(ClusterSpec spec) {
        return spec.routes().stream()
                .map(route -> new Match(route.host(), route.pathPrefix(), route.predicates(), route.order()));
    }

    private static Stream<String> dnsNamesOf(ClusterSpec spec) {
        return spec.publish().flatMap(Publication::dns).stream()
                .flatMap(dns -> ExistingResources.publishedNames(dns).stream())
                .map(name -> name.replaceFirst("\\.$", ""));
    }

    /** @param location ends with a slash, so that one is a prefix of another only if it contains it */
    private record Stanza(String location, Optional<String> name) {}

    private static Stream<Stanza> repositoriesOf(ClusterSpec spec) {
        return spec.backup().stream()
                .flatMap(backup -> backup.repositories().values().stream()
                        .map(repository -> new Stanza(
                                repository.location().replaceFirst("/*$", "/"),
                                backup.pgbackrest().flatMap(PgBackRestOptions::stanza))));
    }

    /** Returns the target of the mirror, and the dependencies of the health check. */
    private static Stream<ClusterId> referencesOf(ClusterSpec spec) {
        return Stream.concat(
                spec
                        .as(RoutedClusterSpec.class)
                        .flatMap(RoutedClusterSpec::mirror)
                        .map(MirrorSettings::cluster)
                        .stream(),
                spec.check().dependsOn().stream());
    }

    private static Stream<String> namespaceOf(ClusterSpec spec) {
        return spec.publish().flatMap(Publication::kubernetes).map(Publication.Kubernetes::namespace).stream();
    }

    private static boolean overlap(String one, String other) {
        return one.equals(other) || covers(one, other) || covers(other, one);
    }

    private static boolean covers(String wildcard, String host) {
        return wildcard.startsWith("*.") && host.endsWith(wildcard.substring(1));
    }

    private static void denyIf(boolean violated, String field, String message) {
        if (violated) {
            throw ProblemException.ofField(ProblemCode.FORBIDDEN, field, message);
        }
    }
}
