package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.secret.SecretScope;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Matches the requests for a cluster. Among the routes whose predicates match, the most specific host wins, then the
 * longest path prefix, the lowest {@code order}, and the most predicates.
 *
 * @param id name of the route in the access log. Defaults to the host followed by the path prefix.
 * @param host host name, {@code *.domain}, or {@code *} for any host. The most specific match wins. Defaults to
 *     {@code *}.
 * @param pathPrefix prefix of whole path segments, without unnecessary percent-encoding. The longest match wins.
 *     Defaults to {@code /}.
 * @param predicates Spring Cloud Gateway predicates that must all match, such as {@code Method=GET}. The regular
 *     expressions of {@code Header}, {@code Cookie} and {@code Query} are shown as {@code ***}. Defaults to none.
 * @param order rank among the routes with the same host and path prefix, lowest first. Defaults to 0.
 * @param filters Spring Cloud Gateway filters, such as {@code StripPrefix=1}. The values of headers are shown as
 *     {@code ***}. Defaults to none.
 * @param nodes labels that a node must have to receive these requests. Defaults to none.
 * @param priority load shedding priority, which requires a concurrency limit in {@code limits}. {@code LOW} is rejected
 *     first. Defaults to {@code NORMAL}.
 * @param rateLimit rate limit per client. Defaults to none.
 * @param retries overrides of the cluster's retry policy and timeouts. Defaults to none.
 * @param streamIdleTimeout how long a node may send no data during a response. Defaults to the cluster's limit.
 * @param longPolling whether clients wait for events on this route. A request that gets no response then counts neither
 *     against its node nor, if its client leaves, against availability. Defaults to false.
 * @param cors CORS policy that the gateway applies. By default, the nodes handle cross-origin requests.
 * @param allowHttp whether the route is also served on the port that redirects to HTTPS. Defaults to false.
 * @param response response that is sent instead of forwarding the request. Defaults to none.
 * @param fallback response that is sent if no node responds. Defaults to a problem document.
 */
@RecordBuilder
public record Route(
        @Identity
        Optional<
                        @Pattern(
                                regexp = "[A-Za-z0-9._-]{1,63}",
                                message = "must consist of 1 to 63 letters, digits, dots, underscores and hyphens")
                        String>
                id,

        @Identity
        @Size(max = 253)
        @Pattern(
                regexp = "(?!.{254})(\\*|(\\*\\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*)",
                message = "must be a lower-case host name, \"*.\" and a domain, or \"*\"")
        String host,

        @Identity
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
        Optional<Boolean> longPolling,
        Optional<@Valid CorsPolicy> cors,
        Boolean allowHttp,
        Optional<@Valid FixedResponse> response,
        Optional<@Valid FixedResponse> fallback)
        implements RouteBuilder.With, SecretScope {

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

    /** Creates a route with defaults for all other fields. */
    public Route(String host, String pathPrefix) {
        this(
                Optional.empty(),
                host,
                pathPrefix,
                List.of(),
                Optional.empty(),
                List.of(),
                Map.of(),
                Priority.NORMAL,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the ID, or else the host followed by the path prefix. */
    public String name() {
        return id.orElseGet(() -> host + pathPrefix);
    }

    @Override
    public Optional<String> secretKey() {
        return Optional.of(name());
    }

    /** Returns whether the route shares its requests with other routes through a {@code Weight} predicate. */
    public boolean hasWeight() {
        return predicates.stream().anyMatch(rule -> rule != null && rule.name().equals(RouteRule.WEIGHT));
    }

    /** The requests that a route matches. No two routes may have the same key. */
    public record MatchKey(String host, String pathPrefix, Set<RouteRule> predicates) {

        /** Returns a description with secrets masked, such as {@code route shop.example/api [Method=GET]}. */
        @Override
        public String toString() {
            List<String> conditions =
                    predicates.stream().map(String::valueOf).sorted().toList();
            return "route " + host + pathPrefix + (conditions.isEmpty() ? "" : " " + conditions);
        }
    }

    /** Returns empty for a weighted route, which is meant to overlap with others. */
    public Optional<MatchKey> matchKey() {
        String prefix = pathPrefix.length() > 1 && pathPrefix.endsWith("/")
                ? pathPrefix.substring(0, pathPrefix.length() - 1)
                : pathPrefix;
        return hasWeight() ? Optional.empty() : Optional.of(new MatchKey(host, prefix, new HashSet<>(predicates)));
    }
}
