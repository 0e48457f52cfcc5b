package dev.holdfast.region.team;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/** Recognizes the addresses of the control services, the gateways and the store, under any name. */
@Component
@EnableConfigurationProperties(TeamSettings.class)
public final class OwnAddresses {

    /** The defaults, because no other process knows the data ports of a gateway. */
    private static final List<Integer> DATA_PORTS = List.of(8080, 8443);

    /** These are reserved on every host. etcd may name the store's primary, and often requires no login. */
    private static final List<Integer> ETCD_PORTS = List.of(2379, 2380);

    private static final int AGENT_PORT = 9401;

    private static final Pattern SERVER = Pattern.compile("(\\[[^]]+]|[^,:]+)(?::(\\d+))?");
    private static final int POSTGRESQL_PORT = 5432;

    private final ServiceDirectory services;
    private final List<URI> reserved;
    private final List<Endpoint> store;

    OwnAddresses(
            ServiceDirectory services, TeamSettings settings, @Value("${spring.datasource.url:}") String storeUrl) {
        this.services = services;
        this.reserved = settings.reservedUrls();
        this.store = SERVER.matcher(storeUrl.replaceFirst("^[^/]*(//)?([^/?]*).*", "$2"))
                .results()
                .map(server -> new Endpoint(
                        server.group(1).replaceAll("[\\[\\]]", ""),
                        server.group(2) == null ? POSTGRESQL_PORT : Integer.parseInt(server.group(2))))
                .toList();
    }

    /**
     * What was found out about some hosts.
     *
     * @param endpoints Holdfast's own addresses, under the names of those hosts
     * @param ports those that Holdfast's processes use on any host
     *
     */
    public record Found(Set<Endpoint> endpoints, Set<Integer> ports) {

        /** For a caller whose access is not limited. */
        public static final Found NONE = new Found(Set.of(), Set.of());
    }

    /** Examines the addresses in the declaration of a cluster. Resolves names, so call it outside of transactions. */
    public Found findIn(ClusterSpec declaration) {
        Set<Integer> ports = portsOf(own().toList());
        return findOn(TeamFields.destinationsOf(TeamFields.valuesOf(declaration)).stream()
                .flatMap(destination -> destination.endpoint().stream())
                .filter(endpoint -> ports.contains(endpoint.port()))
                .map(Endpoint::host));
    }

    /** Examines every port of the hosts. Resolves names, so call it outside of transactions. */
    public Found findOn(Stream<String> hosts) {
        List<Endpoint> own = own().toList();
        Set<Endpoint> endpoints = new HashSet<>();
        Map<String, Set<InetAddress>> resolved = new HashMap<>();
        for (String host : hosts.distinct().toList()) {
            ETCD_PORTS.forEach(port -> endpoints.add(new Endpoint(host, port)));
            for (Endpoint candidate : own) {
                if (!Collections.disjoint(
                        resolved.computeIfAbsent(host, OwnAddresses::resolve),
                        resolved.computeIfAbsent(candidate.host(), OwnAddresses::resolve))) {
                    endpoints.add(new Endpoint(host, candidate.port()));
                }
            }
        }
        return new Found(endpoints, portsOf(own));
    }

    private static Set<Integer> portsOf(List<Endpoint> own) {
        return Stream.of(own.stream().map(Endpoint::port).toList(), DATA_PORTS, ETCD_PORTS, List.of(AGENT_PORT))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    private Stream<Endpoint> own() {
        Stream<URI> discovered =
                Stream.of(ServiceId.values()).flatMap(service -> services.addresses(service).get().stream());
        Stream<Endpoint> dataPorts = services.addresses(ServiceId.GATEWAYS).get().stream()
                .flatMap(url -> TeamFields.endpointOf(url.toString()).stream())
                .flatMap(control -> DATA_PORTS.stream().map(port -> new Endpoint(control.host(), port)));
        return Stream.concat(
                Stream.concat(store.stream(), dataPorts),
                Stream.concat(reserved.stream(), discovered)
                        .flatMap(url -> TeamFields.endpointOf(url.toString()).stream()));
    }

    /** All addresses of this machine count as one, because a process may listen on all of them. */
    private static Set<InetAddress> resolve(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (("." + name).endsWith(".localhost")) {
            // The gateway's resolver follows RFC 6761, even where that of the system does not.
            return Set.of(InetAddress.getLoopbackAddress());
        }
        try {
            Set<InetAddress> addresses = new HashSet<>();
            for (InetAddress address : InetAddress.getAllByName(host)) {
                boolean isLocal = address.isLoopbackAddress()
                        || address.isAnyLocalAddress()
                        || NetworkInterface.getByInetAddress(address) != null;
                addresses.add(isLocal ? InetAddress.getLoopbackAddress() : address);
            }
            return Collections.unmodifiableSet(addresses);
        } catch (UnknownHostException notYetCreated) {
            return Set.of();
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the addresses of this machine", e);
        }
    }
}
