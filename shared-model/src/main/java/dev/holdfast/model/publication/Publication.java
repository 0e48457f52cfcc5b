package dev.holdfast.model.publication;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The targets to which the nodes of a cluster are published.
 *
 * @param dns publishes A and AAAA records by dynamic DNS update. Disabled by default.
 * @param kubernetes publishes Kubernetes Services without selectors. Disabled by default.
 */
public record Publication(Optional<@Valid Dns> dns, Optional<@Valid Kubernetes> kubernetes) {

    /**
     * The DNS names whose A and AAAA records are managed. At least one name must be set.
     *
     * @param zone DNS zone to update
     * @param primary name that resolves to the primary
     * @param standbys name that resolves to the serving standbys
     * @param nodes name that resolves to all serving nodes of a cluster without a primary
     * @param ttl TTL of the records, a duration in whole seconds. Defaults to {@code 5s}.
     */
    public record Dns(
            @NotNull DnsName zone,
            Optional<DnsName> primary,
            Optional<DnsName> standbys,
            Optional<DnsName> nodes,

            @DurationMin(seconds = 1) @DurationMax(hours = 1)
            Duration ttl) {

        public Dns {
            ttl = requireNonNullElse(ttl, Duration.ofSeconds(5));
        }

        /** Returns all managed names. */
        public List<DnsName> names() {
            return Stream.of(primary, standbys, nodes).flatMap(Optional::stream).toList();
        }
    }

    /**
     * The Services whose EndpointSlices are managed. At least one Service must be set.
     *
     * @param namespace namespace of the Services
     * @param primary name of the Service for the primary
     * @param standbys name of the Service for the serving standbys
     * @param port port of the Services. Defaults to {@code 5432}.
     */
    public record Kubernetes(
            @NotNull @Pattern(regexp = NAME) String namespace,
            Optional<@Pattern(regexp = SERVICE_NAME) String> primary,
            Optional<@Pattern(regexp = SERVICE_NAME) String> standbys,
            @Min(1) @Max(65_535) Integer port) {

        /** The pattern of a namespace name. */
        public static final String NAME = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

        /** The pattern of a Service name. Shorter than Kubernetes allows, because EndpointSlice names add a suffix. */
        public static final String SERVICE_NAME = "[a-z]([a-z0-9-]{0,53}[a-z0-9])?";

        public Kubernetes {
            port = requireNonNullElse(port, 5432);
        }

        /** Returns the names of all managed Services. */
        public List<String> services() {
            return Stream.concat(primary.stream(), standbys.stream()).toList();
        }
    }
}
