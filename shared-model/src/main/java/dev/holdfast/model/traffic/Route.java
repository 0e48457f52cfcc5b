package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Matches the requests for a cluster. Among the routes whose predicates match, the most specific host wins, then the
 * longest path prefix, the lowest {@code order}, and the most predicates.
 *
 * @param id the name of the route in logs; default: its host and path prefix
 * @param host a host name, {@code *.domain} for all subdomains, or {@code *} (default) for any host
 * @param pathPrefix whole path segments, starting with a slash; default {@code /}
 * @param predicates further conditions, all of which must match; default: none
 * @param order the rank among routes with the same host and path prefix, lowest first; default 0
 * @param filters changes to the request and the response; default: none
 * @param nodes labels that a node must have to receive these requests; default: none
 * @param priority the priority of these requests when the cluster is at its limit; default {@code NORMAL}
 * @param rateLimit the limit for each client; default: none
 * @param retries overrides parts of the cluster's retry policy
 * @param streamIdleTimeout overrides {@link Limits#streamIdleTimeout}
 * @param cors present if the gateway handles cross-origin requests in place of the nodes
 * @param allowHttp whether the route is also served on the port that redirects to HTTPS; default false
 * @param response sent instead of forwarding the request
 * @param fallback sent if no node responds
 */
@RecordBuilder
public record Route(
        Optional<
                        @Pattern(
                                regexp = "[A-Za-z0-9._-]{1,63}",
                                message = "must consist of 1 to 63 letters, digits, dots, underscores and hyphens")
                        String>
                id,

        @Size(max = 253)
        @Pattern(
                regexp = "(?!.{254})(\\*|(\\*\\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*)",
                message = "must be a lower-case host name, \"*.\" and a domain, or \"*\"")
        String host,

        @Size(max = 1024)
        @Pattern(
                regexp = "/(?!.*//|/)[A-Za-z0-9._~!$&'()+,;=:@%/-]*",
                message = "must be a path that starts with a slash and has no wildcard, such as \"/shop\"")
        String pathPrefix,

        @Size(max = 16) List<@NotNull RouteRule> predicates,
        Optional<Integer> order,
        @Size(max = 32) List<@NotNull RouteRule> filters,
        @Size(max = 64) Map<@Size(max = 63) String, @NotNull @Size(max = 253) String> nodes,
        Priority priority,
        Optional<@Valid RateLimit> rateLimit,
        Optional<@Valid RouteRetries> retries,
        Optional<@DurationMin(millis = 1) @DurationMax(hours = 24) Duration> streamIdleTimeout,
        Optional<@Valid CorsPolicy> cors,
        Boolean allowHttp,
        Optional<@Valid FixedResponse> response,
        Optional<@Valid FixedResponse> fallback)
        implements RouteBuilder.With {

    public static final String ANY_HOST = "*";

    public Route {
        host = requireNonNullElse(host, ANY_HOST);
        pathPrefix = requireNonNullElse(pathPrefix, "/");
        predicates = requireNonNullElse(predicates, List.of());
        filters = requireNonNullElse(filters, List.of());
        nodes = requireNonNullElse(nodes, Map.of());
        priority = requireNonNullElse(priority, Priority.NORMAL);
        allowHttp = requireNonNullElse(allowHttp, false);
    }

    /** Creates a route without predicates, filters or overrides. */
    public Route(
            String host,
            String pathPrefix,
            Map<String, String> nodes,
            Priority priority,
            Optional<RateLimit> rateLimit) {
        this(
                Optional.empty(),
                host,
                pathPrefix,
                List.of(),
                Optional.empty(),
                List.of(),
                nodes,
                priority,
                rateLimit,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    /** Creates a route with defaults for all other fields. */
    public Route(String host, String pathPrefix) {
        this(host, pathPrefix, Map.of(), Priority.NORMAL, Optional.empty());
    }

    /** Returns the ID, or else the host followed by the path prefix. */
    public String name() {
        return id.orElseGet(() -> host + pathPrefix);
    }

    /** Returns whether the route shares its requests with other routes through a {@code Weight} predicate. */
    public boolean hasWeight() {
        return predicates.stream().anyMatch(rule -> rule != null && rule.name().equals(RouteRule.WEIGHT));
    }

    /**
     * Describes the requests that the route matches, such as {@code shop.example/api [Method=GET]}. No two routes may
     * have the same key. Empty for a weighted route, which is meant to overlap with others.
     */
    public Optional<String> matchKey() {
        List<String> conditions =
                predicates.stream().map(String::valueOf).sorted().toList();
        String prefix = pathPrefix.length() > 1 && pathPrefix.endsWith("/")
                ? pathPrefix.substring(0, pathPrefix.length() - 1)
                : pathPrefix;
        return hasWeight()
                ? Optional.empty()
                : Optional.of(host + prefix + (conditions.isEmpty() ? "" : " " + conditions));
    }
}
