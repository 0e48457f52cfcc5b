package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Map;
import java.util.Optional;

/**
 * Matches the requests for a cluster. The most specific host wins, and then the longest path prefix.
 *
 * @param host a host name, {@code *.domain} for all subdomains, or {@code *} (default) for any host
 * @param pathPrefix whole path segments, starting with a slash; default {@code /}
 * @param nodes labels that a node must have to receive these requests; default: none
 * @param priority the priority of these requests when the cluster is at its limit; default {@code NORMAL}
 * @param rateLimit the limit for each client; default: none
 */
public record Route(
        @Size(max = 253)
        @Pattern(
                regexp = "(?!.{254})(\\*|(\\*\\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*)",
                message = "must be a lower-case host name, \"*.\" and a domain, or \"*\"")
        String host,

        @Size(max = 1024)
        @Pattern(
                regexp = "/(?!.*//|/)[A-Za-z0-9._~!$&'()+,;=:@%/-]*",
                message = "must be a path that starts with a slash, such as \"/shop\"")
        String pathPrefix,

        @Size(max = 64) Map<@Size(max = 63) String, @NotNull @Size(max = 253) String> nodes,
        Priority priority,
        Optional<@Valid RateLimit> rateLimit) {

    public static final String ANY_HOST = "*";

    public Route {
        host = requireNonNullElse(host, ANY_HOST);
        pathPrefix = requireNonNullElse(pathPrefix, "/");
        nodes = requireNonNullElse(nodes, Map.of());
        priority = requireNonNullElse(priority, Priority.NORMAL);
    }

    /** Creates a route with defaults for all other fields. */
    public Route(String host, String pathPrefix) {
        this(host, pathPrefix, Map.of(), Priority.NORMAL, Optional.empty());
    }
}
