package dev.holdfast.failover.publication.dns;

import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.PublicationPlace;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.IpAddress;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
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
 * The names of one cluster in one zone. Beside them, a TXT record at {@code CLUSTER._holdfast.ZONE} says which state stands
 * there, and under which names. Each update changes both, and requires that record to be as it was seen: the server makes one
 * update after the other, so the older of two states can never come last.
 */
public final class DnsPlace implements PublicationPlace {

    private final ClusterId cluster;
    private final Publication.Dns declared;
    private final DnsServer server;
    private final Supplier<ClusterState> newest;

    /** @param newest what is known of all clusters now: a name that another one has is no longer touched */
    public DnsPlace(ClusterId cluster, Publication.Dns declared, DnsServer server, Supplier<ClusterState> newest) {
        this.cluster = cluster;
        this.declared = declared;
        this.server = server;
        this.newest = newest;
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
    public SortedMap<String, SortedSet<String>> content(Endpoints endpoints) {
        return content(records(endpoints), declared.names());
    }

    /** The names that are noted count as well: one that is given up has to go from there, also when it leads nowhere. */
    private SortedMap<String, SortedSet<String>> content(List<Record> addresses, List<DnsName> noted) {
        Map<String, Collection<String>> content = new TreeMap<>();
        addresses.forEach(
                one -> content.computeIfAbsent(key(one), key -> new TreeSet<>()).add(one.rdataToString()));
        content.put(noteName() + " TXT", noted.stream().map(DnsName::value).toList());
        return Standing.content(content);
    }

    @Override
    public Standing look() throws PublicationException {
        List<Record> notes = server.records(noteName(), Type.TXT);
        if (notes.size() > 1) {
            throw new PublicationException("there is more than one TXT record at " + noteName()
                    + ", and Holdfast keeps only one: remove them");
        }
        DnsNote note = notes.isEmpty() ? DnsNote.NONE : DnsNote.of((TXTRecord) notes.getFirst());
        List<Record> addresses = new ArrayList<>();
        for (DnsName name : names(note)) {
            addresses.addAll(server.records(dns(name), Type.A));
            addresses.addAll(server.records(dns(name), Type.AAAA));
        }
        return new Standing(note.stamp(), content(addresses, note.names()), note.witness());
    }

    @Override
    public boolean replace(Standing seen, Endpoints endpoints) throws PublicationException {
        Update update = updateOf(seen);
        records(endpoints).forEach(update::add);
        DnsNote note = DnsNote.of(endpoints.stamp(), declared.names());
        update.add(new TXTRecord(noteName(), DClass.IN, ttl(), note.strings()));
        return server.update(update);
    }

    @Override
    public boolean withdraw(Standing seen) throws PublicationException {
        return server.update(updateOf(seen));
    }

    /** Takes away all that stands there, if it is what was seen. */
    private Update updateOf(Standing seen) {
        Update update = new Update(dns(declared.zone()));
        DnsNote note = DnsNote.of(seen);
        if (note.strings().isEmpty()) {
            update.absent(noteName(), Type.TXT);
        } else {
            update.present(new TXTRecord(noteName(), DClass.IN, 0, note.strings()));
        }
        update.delete(noteName(), Type.TXT);
        for (DnsName name : names(note)) {
            update.delete(dns(name), Type.A);
            update.delete(dns(name), Type.AAAA);
            // An alias lets nothing stand beside it.
            update.delete(dns(name), Type.CNAME);
        }
        return update;
    }

    /** Those that are kept, and those that were and that no other cluster has now. */
    private Set<DnsName> names(DnsNote note) {
        Set<DnsName> names = new LinkedHashSet<>(declared.names());
        // Names outside of the zone can't have been put there by an update of it.
        note.names().stream().filter(name -> name.isBelow(declared.zone())).forEach(names::add);
        newest.get().clusters().values().stream()
                .map(ClusterState.Members::cluster)
                .filter(other -> !other.id().equals(cluster))
                .flatMap(other -> other.settings().publish().stream())
                .flatMap(publish -> publish.dns().stream())
                .flatMap(dns -> dns.names().stream())
                .forEach(names::remove);
        return names;
    }

    private List<Record> records(Endpoints endpoints) {
        List<Record> records = new ArrayList<>();
        declared.primary().ifPresent(name -> addTo(records, name, endpoints.primary().stream()));
        Stream.concat(declared.standbys().stream(), declared.nodes().stream())
                .forEach(name -> addTo(records, name, endpoints.others().stream()));
        return records;
    }

    private void addTo(List<Record> records, DnsName name, Stream<Endpoint> endpoints) {
        // The declaration's rules let only IP addresses be published.
        endpoints
                .flatMap(endpoint -> IpAddress.of(endpoint).stream())
                .distinct()
                .map(address -> record(dns(name), address))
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

    private static String key(Record record) {
        return record.getName().toString() + " " + record.getTTL() + " " + Type.string(record.getType());
    }

    private Name noteName() {
        return dns(cluster + "._holdfast." + declared.zone());
    }

    private static Name dns(DnsName name) {
        return dns(name.value());
    }

    private static Name dns(String name) {
        try {
            return Name.fromString(name);
        } catch (TextParseException e) {
            // Its form has been checked, and its length leaves room.
            throw new IllegalArgumentException(e);
        }
    }
}
