package dev.holdfast.failover.publication.dns;

import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.IpAddress;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * Publishes the names of one cluster in one DNS zone. A TXT record at {@code CLUSTER._holdfast.ZONE} holds the
 * published version and names. Each update changes both and has the previously read TXT record as a prerequisite. The
 * server serializes updates, so an older state can never overwrite a newer one.
 */
public final class DnsEndpointProvider implements EndpointProvider {

    private final ClusterId cluster;
    private final Publication.Dns declared;
    private final DnsClient client;
    private final Supplier<ClusterState> currentState;

    /** Creates a provider that uses {@code currentState} to leave the names of other clusters unchanged. */
    public DnsEndpointProvider(
            ClusterId cluster, Publication.Dns declared, DnsClient client, Supplier<ClusterState> currentState) {
        this.cluster = cluster;
        this.declared = declared;
        this.client = client;
        this.currentState = currentState;
    }

    @Override
    public String name() {
        return "DNS zone " + declared.zone();
    }

    @Override
    public String kind() {
        return "dns";
    }

    @Override
    public SortedMap<String, SortedSet<String>> toContent(DesiredEndpoints endpoints) {
        return toContent(desiredRecords(endpoints), declared.names());
    }

    /**
     * Includes the names in the ownership record, because an undeclared name must be removed from it even if it has no
     * addresses.
     */
    private SortedMap<String, SortedSet<String>> toContent(List<Record> addresses, List<DnsName> ownedNames) {
        Map<String, Collection<String>> content = new TreeMap<>();
        addresses.forEach(address -> content.computeIfAbsent(recordKey(address), key -> new TreeSet<>())
                .add(address.rdataToString()));
        content.put(
                ownershipRecordName() + " TXT",
                ownedNames.stream().map(DnsName::value).toList());
        return PublishedState.content(content);
    }

    @Override
    public PublishedState read() throws PublicationException {
        List<Record> txtRecords = client.query(ownershipRecordName(), Type.TXT);
        if (txtRecords.size() > 1) {
            throw new PublicationException("found more than one TXT record at " + ownershipRecordName()
                    + ", but Holdfast writes only one; remove them");
        }
        OwnershipRecord ownership =
                txtRecords.isEmpty() ? OwnershipRecord.NONE : OwnershipRecord.of((TXTRecord) txtRecords.getFirst());
        List<Record> addresses = new ArrayList<>();
        for (DnsName name : managedNames(ownership)) {
            addresses.addAll(client.query(toName(name), Type.A));
            addresses.addAll(client.query(toName(name), Type.AAAA));
        }
        return new PublishedState(
                ownership.version(), toContent(addresses, ownership.names()), ownership.versionTokens());
    }

    @Override
    public boolean replace(PublishedState expected, DesiredEndpoints endpoints) throws PublicationException {
        Update update = conditionalDelete(expected);
        desiredRecords(endpoints).forEach(update::add);
        OwnershipRecord ownership = OwnershipRecord.of(endpoints.version(), declared.names());
        update.add(new TXTRecord(ownershipRecordName(), DClass.IN, ttl(), ownership.strings()));
        return client.update(update);
    }

    @Override
    public boolean withdraw(PublishedState expected) throws PublicationException {
        return client.update(conditionalDelete(expected));
    }

    /** Builds an update that deletes all published records if the state is still as expected. */
    private Update conditionalDelete(PublishedState expected) {
        Update update = new Update(toName(declared.zone()));
        OwnershipRecord ownership = OwnershipRecord.of(expected);
        if (ownership.strings().isEmpty()) {
            update.absent(ownershipRecordName(), Type.TXT);
        } else {
            update.present(new TXTRecord(ownershipRecordName(), DClass.IN, 0, ownership.strings()));
        }
        update.delete(ownershipRecordName(), Type.TXT);
        for (DnsName name : managedNames(ownership)) {
            update.delete(toName(name), Type.A);
            update.delete(toName(name), Type.AAAA);
            // A CNAME cannot coexist with other records.
            update.delete(toName(name), Type.CNAME);
        }
        return update;
    }

    /** Returns the declared and previously published names, except those that another cluster now uses. */
    private Set<DnsName> managedNames(OwnershipRecord ownership) {
        Set<DnsName> names = new LinkedHashSet<>(declared.names());
        // An update of this zone cannot have created names outside it.
        ownership.names().stream()
                .filter(name -> name.isSubdomainOf(declared.zone()))
                .forEach(names::add);
        currentState.get().clusters().values().stream()
                .map(ClusterSnapshot::cluster)
                .filter(other -> !other.id().equals(cluster))
                .flatMap(other -> other.spec().publish().stream())
                .flatMap(publish -> publish.dns().stream())
                .flatMap(dns -> dns.names().stream())
                .forEach(names::remove);
        return names;
    }

    private List<Record> desiredRecords(DesiredEndpoints endpoints) {
        List<Record> records = new ArrayList<>();
        declared.primary().ifPresent(name -> addAddressRecords(records, name, endpoints.primary().stream()));
        Stream.concat(declared.standbys().stream(), declared.nodes().stream())
                .forEach(name -> addAddressRecords(records, name, endpoints.others().stream()));
        return records;
    }

    private void addAddressRecords(List<Record> records, DnsName name, Stream<Endpoint> endpoints) {
        // Validation ensures that only IP addresses are published.
        endpoints
                .flatMap(endpoint -> IpAddress.of(endpoint).stream())
                .distinct()
                .map(address -> record(toName(name), address))
                .forEach(records::add);
    }

    private Record record(Name name, InetAddress address) {
        return address instanceof Inet4Address
                ? new ARecord(name, DClass.IN, ttl(), address)
                : new AAAARecord(name, DClass.IN, ttl(), address);
    }

    private long ttl() {
        return declared.ttl().toSeconds();
    }

    private static String recordKey(Record record) {
        return record.getName().toString() + " " + record.getTTL() + " " + Type.string(record.getType());
    }

    private Name ownershipRecordName() {
        return toName(cluster + "._holdfast." + declared.zone());
    }

    private static Name toName(DnsName name) {
        return toName(name.value());
    }

    private static Name toName(String name) {
        try {
            return Name.fromString(name);
        } catch (TextParseException e) {
            // The syntax and length of the name have been validated.
            throw new IllegalArgumentException(e);
        }
    }
}
