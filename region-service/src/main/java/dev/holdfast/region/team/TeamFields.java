package dev.holdfast.region.team;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.objects.ObjectNames;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.security.web.util.matcher.IpAddressMatcher;
import tools.jackson.databind.JsonNode;

/** Finds the values of a declaration that have a {@link TeamRule}, and decides whether a team may declare them. */
final class TeamFields {

    /** Parameters that name a command, a library or a file, and those that Holdfast relies on for access control. */
    private static final Pattern RESTRICTED_PARAMETER = Pattern.compile(
            ".*_(command|librar(y|ies)|provider|file(name|_mode)?|keyfile|dir|director(y|ies))|(?!search_).*_path"
                    + "|ssl(_.*)?|include.*|unix_socket_.*|allow_(system_table_mods|in_place_tablespaces)");

    /** Libraries of PostgreSQL, or as widespread, none of whose parameters runs a command or names a file. */
    private static final Set<String> LIBRARIES =
            Set.of("auth_delay", "auto_explain", "passwordcheck", "pg_prewarm", "pg_stat_statements", "pgaudit");

    /** The extensions that PostgreSQL marks as trusted, and pg_stat_statements. */
    private static final Set<String> EXTENSIONS = Set.of(
            "btree_gin",
            "btree_gist",
            "citext",
            "cube",
            "dict_int",
            "fuzzystrmatch",
            "hstore",
            "intarray",
            "isn",
            "lo",
            "ltree",
            "pg_stat_statements",
            "pg_trgm",
            "pgcrypto",
            "plpgsql",
            "seg",
            "tablefunc",
            "tcn",
            "tsm_system_rows",
            "tsm_system_time",
            "unaccent",
            "uuid-ossp");

    private static final Set<String> SERVER_ACCESS_ROLES = Set.of(
            "pg_execute_server_program",
            "pg_read_server_files",
            "pg_write_server_files",
            "pg_write_all_data",
            "pg_create_subscription");

    /** Without quotes, comments and options, so that the last word is what PostgreSQL takes for the method. */
    private static final Pattern PASSWORD_RECORD =
            Pattern.compile("host(no)?(ssl)?( +[\\w,+./:-]+){3} +(scram-sha-256|md5|reject) *");

    /** Other notations of IPv4 addresses mean different things to different clients. */
    private static final Pattern IP_ADDRESS = Pattern.compile("((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})|.*:.*");

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    private TeamFields() {}

    /**
     * A value with a rule.
     *
     * @param field its path, with list indexes
     * @param path the same without indexes
     */
    record Value(TeamRule rule, String field, List<String> path, String text) {

        /** Is equal for the same value in another declaration. */
        List<?> identity() {
            return List.of(path, text);
        }
    }

    /**
     * An address or a URL to which Holdfast would connect.
     *
     * @param identity is equal only for the same use of the same address in another declaration
     * @param endpoint empty for a URL without a fixed host
     */
    record Destination(String field, List<?> identity, Optional<Endpoint> endpoint) {}

    /** Returns the values of a declaration of a cluster or a node. */
    static List<Value> valuesOf(Object declaration) {
        List<Value> values = new ArrayList<>();
        collect(HoldfastJson.jsonMapper().valueToTree(declaration), "", List.of(), values);
        return values;
    }

    private static void collect(JsonNode node, String field, List<String> path, List<Value> values) {
        if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(node.get(i), field + "[" + i + "]", path, values);
            }
        } else if (node.isObject()) {
            node.forEachEntry((name, child) -> collect(
                    child,
                    field.isEmpty() ? name : field + "." + name,
                    Stream.concat(path.stream(), Stream.of(name)).toList(),
                    values));
        } else if (!node.isNull()) {
            TeamRule.of(path).ifPresent(rule -> values.add(new Value(rule, field, path, node.asString())));
        }
    }

    /** Returns the addresses that the values name, and those of each check port on each node's host. */
    static List<Destination> destinationsOf(List<Value> values) {
        List<Destination> destinations = new ArrayList<>();
        List<Value> checkPorts = values.stream()
                .filter(value -> value.rule() == TeamRule.CHECK_PORT)
                .toList();
        for (Value value : values) {
            if (value.rule() == TeamRule.URL) {
                destinations.add(new Destination(value.field(), value.identity(), endpointOf(value.text())));
            } else if (value.rule() == TeamRule.ADDRESS) {
                Endpoint endpoint = Endpoint.parse(value.text());
                destinations.add(new Destination(value.field(), value.identity(), Optional.of(endpoint)));
                if (value.path().equals(List.of("nodes", "address"))) {
                    checkPorts.forEach(port -> destinations.add(new Destination(
                            port.field(),
                            List.of(port.identity(), endpoint.host()),
                            Optional.of(new Endpoint(endpoint.host(), Integer.parseInt(port.text()))))));
                }
            }
        }
        return destinations;
    }

    /** Returns empty if the URL is malformed, or has a placeholder before its path. */
    static Optional<Endpoint> endpointOf(String url) {
        try {
            URI uri = new URI(url.replaceFirst("(://[^/]*)/.*", "$1"));
            int standard = "https".equalsIgnoreCase(uri.getScheme()) ? 443 : 80;
            return Optional.ofNullable(uri.getHost())
                    .map(host -> new Endpoint(
                            host.replaceAll("[\\[\\]]", ""), uri.getPort() < 0 ? standard : uri.getPort()));
        } catch (URISyntaxException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Host names are not resolved, because their owner could change the result. */
    static boolean isInNetworks(String host, Allowances allow) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return allow.networks().isEmpty()
                || allow.networks().stream()
                        .anyMatch(network -> network.contains("/")
                                ? isInRange(name, network)
                                : network.equals(name)
                                        || (network.startsWith("*.") && name.endsWith(network.substring(1))));
    }

    private static boolean isInRange(String host, String range) {
        try {
            return IP_ADDRESS.matcher(host).matches()
                    && new IpAddressMatcher(range)
                            .matches(InetAddress.ofLiteral(host).getHostAddress());
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    /**
     * Returns why a team with these allowances must not add the value; empty if it may, or if another class decides.
     *
     * @param isOwnPort whether one of Holdfast's own processes uses a port
     */
    static Optional<String> rejectionOf(Value value, Allowances allow, Predicate<Integer> isOwnPort) {
        String text = value.text();
        return switch (value.rule()) {
            case LISTENER_PORT ->
                unless(
                        allow.ports().isEmpty()
                                ? Integer.parseInt(text) >= FIRST_UNPRIVILEGED_PORT
                                        && !isOwnPort.test(Integer.parseInt(text))
                                : allow.listsPort(Integer.parseInt(text)),
                        allow.ports().isEmpty()
                                ? "is a reserved port"
                                : "must be in the token's ports " + allow.ports());
            case CLIENT_BUNDLE ->
                unless(
                        allow.clientBundles().contains(text),
                        "must be in the token's clientBundles " + allow.clientBundles());
            case DIRECTORY ->
                unless(
                        allow.directories().stream()
                                .anyMatch(root -> (text + "/").startsWith(root.replaceFirst("/*$", "/"))),
                        "must be in or below the token's directories " + allow.directories());
            case CHECK_USER -> unless(!ObjectNames.isHoldfastRole(text), "must not be one of Holdfast's roles");
            case PARAMETER ->
                unless(isHarmless(value.path().getLast(), text), "could run a command, load a library or name a file");
            case HBA_RECORD ->
                unless(
                        PASSWORD_RECORD.matcher(text).matches(),
                        "must be a host record with scram-sha-256, md5 or reject, and no quotes or options");
            case MEMBERSHIP -> unless(!SERVER_ACCESS_ROLES.contains(text), "would give access to the server's host");
            case ROLE_ATTRIBUTE -> unless(text.equals("false"), "could give access to the server's host");
            case EXTENSION -> unless(EXTENSIONS.contains(text), "must be a trusted extension of PostgreSQL");
            case ADMINISTRATOR_ONLY -> Optional.of("would use the privileges of the agent");
            case URL ->
                unless(
                        endpointOf(text).isPresent() || text.matches("https?://\\{address}(/.*)?"),
                        "must be a URL with a fixed host, or with {address} as its host and port");
            case ADDRESS, CHECK_PORT, REPOSITORY, PUBLIC_NAME, CLUSTER_REFERENCE, SECRET, RELEASE -> Optional.empty();
        };
    }

    private static boolean isHarmless(String parameter, String value) {
        if (parameter.endsWith("_preload_libraries")) {
            return value.isEmpty() || LIBRARIES.containsAll(List.of(value.split(" *, *", -1)));
        }
        int period = parameter.indexOf('.');
        return !RESTRICTED_PARAMETER.matcher(parameter).matches()
                && (period < 0 || LIBRARIES.contains(parameter.substring(0, period)));
    }

    private static Optional<String> unless(boolean isAllowed, String reason) {
        return isAllowed ? Optional.empty() : Optional.of(reason);
    }
}
