package dev.holdfast.region.team;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import dev.holdfast.platform.store.StateView;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a caller whose access is limited to some clusters from taking what belongs to others or to Holdfast; see
 * {@link TeamRule}. Only what a declaration adds is checked, so a team can keep what an administrator has declared for
 * it. No error names another cluster.
 *
 * <p>Every check throws {@link ProblemException} with {@code forbidden}, and passes if access is unlimited.
 */
public final class TeamLimits {

    private static final String REMEDY = "; choose another, or ask an administrator to declare it";

    private static final String NEW_RECIPIENT =
            "could receive the cluster's secret files or client certificate; ask an administrator to declare it";

    private TeamLimits() {}

    /**
     * Checks the declaration of a cluster, whose masked secrets have been replaced.
     *
     * @param before the stored declaration with its nodes
     */
    public static void checkCluster(
            ClusterSelection access,
            StateView view,
            ClusterId id,
            ClusterSpec declared,
            Optional<ClusterSpec> before,
            OwnAddresses.Found own) {
        if (access.all()) {
            return;
        }
        if (!access.includes(declared.labels())) {
            throw access.denial("cluster " + id + " with the labels " + declared.labels());
        }
        findViolation(access, view, id, declared, before, own).ifPresent(error -> deny(error.field(), error.message()));
        List<Cluster> foreign = view.clusters().stream()
                .filter(cluster -> !access.includes(cluster))
                .toList();
        checkHostNames(foreign, declared, before);
        // Publication replaces whatever has the same name, including the records of hosts and other services.
        denyIf(
                added(declared, before, spec -> spec.publish().stream())
                        .findAny()
                        .isPresent(),
                "publish",
                "only an administrator of all clusters can add or change it");
        denyIf(
                added(declared, before, TeamLimits::mirrorOf).findAny().isPresent()
                        && hasForeignCredentials(declared, allowancesFor(access, declared)),
                "mirror.cluster",
                NEW_RECIPIENT);
        // The validators would name the other cluster.
        added(declared, before, TeamLimits::listenersOf)
                .forEach(port -> denyIf(
                        foreign.stream()
                                .flatMap(cluster -> listenersOf(cluster.spec()))
                                .anyMatch(port::equals),
                        "listeners",
                        "the port " + port + " belongs to another team" + REMEDY));
        denyIf(
                view
                        .nodes(declared.nodes().stream()
                                .flatMap(node -> node.id().stream())
                                .toList())
                        .stream()
                        .anyMatch(node -> foreign.stream()
                                .anyMatch(cluster -> cluster.id().equals(node.cluster()))),
                "nodes",
                "a node's ID belongs to another team; choose another");
        checkRepositories(foreign, declared, before);
        checkReferences(foreign, id, declared, before);
        checkSecretFiles(declared, before);
    }

    /**
     * Checks the declaration of a node of an allowed cluster.
     *
     * @param before the stored declaration of the node
     */
    public static void checkNode(
            ClusterSelection access,
            StateView view,
            Cluster cluster,
            NodeSpec declared,
            Optional<NodeSpec> before,
            OwnAddresses.Found own) {
        ClusterSpec after = cluster.spec().withIdAndNodes(Optional.empty(), List.of(declared));
        ClusterSpec known =
                cluster.spec().withIdAndNodes(Optional.empty(), before.stream().toList());
        findViolation(access, view, cluster.id(), after, Optional.of(known), own)
                .ifPresent(error -> deny(error.field().replace("nodes[0].", ""), error.message()));
    }

    private static Optional<FieldError> findViolation(
            ClusterSelection access,
            StateView view,
            ClusterId id,
            ClusterSpec declared,
            Optional<ClusterSpec> before,
            OwnAddresses.Found own) {
        List<Allowances> allowances = allowancesFor(access, declared);
        List<TeamFields.Value> values = TeamFields.valuesOf(declared);
        List<TeamFields.Value> stored = before.map(TeamFields::valuesOf).orElse(List.of());
        Set<String> foreign = foreignAddresses(access, view);
        return findRejectedValue(values, stored, allowances, own)
                .or(() -> findRejectedDestination(
                        newDestinations(values, stored),
                        address -> rejectionOf(address, allowances, foreign, own),
                        () -> Stream.concat(Stream.of(declared), mirroredTo(view, id))
                                .anyMatch(spec -> hasForeignCredentials(spec, allowances))));
    }

    private static List<Allowances> allowancesFor(ClusterSelection access, ClusterSpec declared) {
        return access.grants().stream()
                .filter(grant -> grant.selects(declared.labels()))
                .map(Grant::allow)
                .toList();
    }

    /** A value is rejected only if every grant rejects it. */
    private static Optional<FieldError> findRejectedValue(
            List<TeamFields.Value> values,
            List<TeamFields.Value> stored,
            List<Allowances> allowances,
            OwnAddresses.Found own) {
        Set<?> known = stored.stream().map(TeamFields.Value::identity).collect(Collectors.toSet());
        for (TeamFields.Value value : values) {
            List<String> reasons = allowances.stream()
                    .flatMap(allow -> TeamFields.rejectionOf(value, allow, own.ports()::contains).stream())
                    .toList();
            if (!known.contains(value.identity()) && reasons.size() == allowances.size()) {
                return Optional.of(new FieldError(value.field(), reasons.getFirst() + REMEDY));
            }
        }
        return Optional.empty();
    }

    private static List<TeamFields.Destination> newDestinations(
            List<TeamFields.Value> values, List<TeamFields.Value> stored) {
        Set<?> known = TeamFields.destinationsOf(stored).stream()
                .map(TeamFields.Destination::identity)
                .collect(Collectors.toSet());
        return TeamFields.destinationsOf(values).stream()
                .filter(destination -> !known.contains(destination.identity()))
                .toList();
    }

    private static Optional<FieldError> findRejectedDestination(
            List<TeamFields.Destination> destinations,
            Function<Endpoint, Optional<String>> rejection,
            BooleanSupplier hasForeignCredentials) {
        for (TeamFields.Destination destination : destinations) {
            Optional<String> message = destination
                    .endpoint()
                    .flatMap(address ->
                            rejection.apply(address).map(reason -> "the address " + address + " " + reason + REMEDY));
            if (message.isPresent() || hasForeignCredentials.getAsBoolean()) {
                return Optional.of(new FieldError(destination.field(), message.orElse(NEW_RECIPIENT)));
            }
        }
        return Optional.empty();
    }

    /** Returns the clusters whose requests, with the headers that their routes add, also reach this one. */
    private static Stream<ClusterSpec> mirroredTo(StateView view, ClusterId id) {
        return view.clusters().stream()
                .map(Cluster::spec)
                .filter(spec -> mirrorOf(spec).anyMatch(id::equals));
    }

    /** Returns whether an administrator has given the cluster a secret file or a certificate that is not the team's. */
    private static boolean hasForeignCredentials(ClusterSpec declared, List<Allowances> allowances) {
        return secretFilesOf(declared).findAny().isPresent()
                || TeamFields.valuesOf(declared).stream()
                        .filter(value -> value.rule() == TeamRule.CLIENT_BUNDLE)
                        .anyMatch(bundle -> allowances.stream()
                                .noneMatch(allow -> allow.clientBundles().contains(bundle.text())));
    }

    private static Optional<String> rejectionOf(
            Endpoint address, List<Allowances> allowances, Set<String> foreign, OwnAddresses.Found own) {
        if (own.endpoints().contains(address)) {
            return Optional.of("belongs to Holdfast");
        }
        if (foreign.contains(canonical(address))) {
            return Optional.of("belongs to another team");
        }
        return allowances.stream().anyMatch(allow -> TeamFields.isInNetworks(address.host(), allow))
                ? Optional.empty()
                : Optional.of("is not in the token's networks "
                        + allowances.getFirst().networks());
    }

    /** This only catches mistakes. Under another name, an agent or a server still rejects the team's credentials. */
    private static Set<String> foreignAddresses(ClusterSelection access, StateView view) {
        Set<ClusterId> allowed = view.clusters().stream()
                .filter(access::includes)
                .map(Cluster::id)
                .collect(Collectors.toSet());
        return view.nodes().stream()
                .filter(node -> !allowed.contains(node.cluster()))
                .flatMap(node -> Stream.concat(Stream.of(node.address()), node.failover().agent().stream()))
                .map(TeamLimits::canonical)
                .collect(Collectors.toSet());
    }

    private static void checkHostNames(List<Cluster> foreign, ClusterSpec declared, Optional<ClusterSpec> before) {
        List<String> foreignHosts = foreign.stream()
                .flatMap(cluster ->
                        Stream.concat(matchesOf(cluster.spec()).map(Match::host), dnsNamesOf(cluster.spec())))
                .filter(host -> !host.equals(Route.ANY_HOST))
                .toList();
        added(declared, before, TeamLimits::matchesOf).map(Match::host).forEach(host -> {
            denyIf(host.equals(Route.ANY_HOST), "routes", "must each name a host");
            denyIf(
                    foreignHosts.stream().anyMatch(other -> overlap(host, other)),
                    "routes",
                    "the host name " + host + " belongs to another team" + REMEDY);
        });
    }

    private static void checkReferences(
            List<Cluster> foreign, ClusterId id, ClusterSpec declared, Optional<ClusterSpec> before) {
        added(declared, before, TeamLimits::referencesOf)
                .forEach(other -> denyIf(
                        foreign.stream().map(Cluster::id).anyMatch(other::equals),
                        "(document)",
                        "the cluster " + other + " belongs to another team" + REMEDY));
        denyIf(
                before.isEmpty()
                        && foreign.stream()
                                .flatMap(cluster -> referencesOf(cluster.spec()))
                                .anyMatch(id::equals),
                "id",
                "is still used by another team" + REMEDY);
    }

    private static void checkRepositories(List<Cluster> foreign, ClusterSpec declared, Optional<ClusterSpec> before) {
        List<String> taken = foreign.stream()
                .flatMap(cluster -> repositoriesOf(cluster.spec()))
                .map(Stanza::path)
                .toList();
        added(declared, before, TeamLimits::repositoriesOf).forEach(stanza -> {
            denyIf(
                    taken.stream()
                            .anyMatch(other -> stanza.path().startsWith(other) || other.startsWith(stanza.path())),
                    "backup",
                    "the repository " + stanza.location() + " belongs to another team" + REMEDY);
            denyIf(
                    stanza.usesNodeIdentity(),
                    "backup",
                    "the repository " + stanza.location() + " has no key, and would use the cloud identity of the nodes"
                            + REMEDY);
        });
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
            denyIf(
                    stored.isEmpty(),
                    "(document)",
                    "only an administrator of all clusters can create an application, because it runs on shared hosts");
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
                .flatMap(dns -> dns.names().stream().map(DnsName::value))
                .map(name -> name.replaceFirst("\\.$", ""));
    }

    /** @param path ends with a slash, so that one is a prefix of another only if it contains it */
    private record Stanza(String location, String path, Optional<String> name, boolean usesNodeIdentity) {}

    private static Stream<Stanza> repositoriesOf(ClusterSpec spec) {
        return spec.backup().stream()
                .flatMap(backup -> backup.repositories().values().stream()
                        .map(repository -> new Stanza(
                                repository.location(),
                                repository.locationWithoutEndpoint().replaceFirst("/*$", "/"),
                                backup.pgbackrest().flatMap(PgBackRestOptions::stanza),
                                repository
                                                .s3()
                                                .filter(bucket ->
                                                        bucket.accessKeyId().isEmpty())
                                                .isPresent()
                                        || repository
                                                .gcs()
                                                .filter(bucket -> bucket.serviceAccountKey()
                                                        .isEmpty())
                                                .isPresent())));
    }

    /** Returns the target of the mirror, and the dependencies of the health check. */
    private static Stream<ClusterId> referencesOf(ClusterSpec spec) {
        return Stream.concat(mirrorOf(spec), spec.check().dependsOn().stream());
    }

    private static Stream<ClusterId> mirrorOf(ClusterSpec spec) {
        return spec
                .as(RoutedClusterSpec.class)
                .flatMap(RoutedClusterSpec::mirror)
                .map(MirrorSettings::cluster)
                .stream();
    }

    private static Stream<Integer> listenersOf(ClusterSpec spec) {
        return spec.as(PostgresClusterSpec.class).stream().flatMap(postgres -> postgres.listeners().ports().stream());
    }

    private static boolean overlap(String one, String other) {
        return one.equals(other) || covers(one, other) || covers(other, one);
    }

    private static boolean covers(String wildcard, String host) {
        return wildcard.startsWith("*.") && host.endsWith(wildcard.substring(1));
    }

    private static void denyIf(boolean violated, String field, String message) {
        if (violated) {
            deny(field, message);
        }
    }

    private static void deny(String field, String message) {
        throw ProblemException.ofField(ProblemCode.FORBIDDEN, field, message);
    }
}
