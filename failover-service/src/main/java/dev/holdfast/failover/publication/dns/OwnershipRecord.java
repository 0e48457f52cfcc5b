package dev.holdfast.failover.publication.dns;

import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.publication.DnsName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.TXTRecord;

/**
 * The TXT record that accompanies the DNS names of a cluster, with the strings {@code holdfast-epoch=7},
 * {@code holdfast-revision=4711}, and {@code name=…} for each name.
 *
 * @param strings the strings of the record; empty if the record does not exist
 */
record OwnershipRecord(List<String> strings) {

    static final OwnershipRecord NONE = new OwnershipRecord(List.of());

    private static final String EPOCH = "holdfast-epoch=";

    private static final String REVISION = "holdfast-revision=";

    private static final String NAME = "name=";

    OwnershipRecord {
        strings = List.copyOf(strings);
    }

    static OwnershipRecord of(PublishedVersion version, List<DnsName> names) {
        return new OwnershipRecord(Stream.concat(
                        Stream.of(EPOCH + version.epoch(), REVISION + version.revision()),
                        names.stream().map(name -> NAME + name))
                .toList());
    }

    /** Parses a record. Rejects one that Holdfast did not write, because it may belong to another system. */
    static OwnershipRecord of(TXTRecord found) throws PublicationException {
        OwnershipRecord ownership = new OwnershipRecord(found.getStrings());
        try {
            if (ownership.version().isPresent()
                    && ownership.names().size() == ownership.strings().size() - 2) {
                return ownership;
            }
        } catch (IllegalArgumentException e) {
            throw foreignRecordException(found, e);
        }
        throw foreignRecordException(found, null);
    }

    private static PublicationException foreignRecordException(TXTRecord found, @Nullable Throwable cause) {
        String message = "the TXT record at " + found.getName() + " was not written by Holdfast ("
                + found.rdataToString() + "); remove it";
        return cause == null ? new PublicationException(message) : new PublicationException(message, cause);
    }

    /** Returns the record that existed when the given state was read. */
    static OwnershipRecord of(PublishedState published) {
        Map<String, String> versionTokens = published.versionTokens();
        return new OwnershipRecord(IntStream.range(0, versionTokens.size())
                .mapToObj(index -> String.valueOf(versionTokens.get(String.valueOf(index))))
                .toList());
    }

    Map<String, String> versionTokens() {
        return IntStream.range(0, strings.size()).boxed().collect(Collectors.toMap(String::valueOf, strings::get));
    }

    Optional<PublishedVersion> version() {
        return longValueOf(EPOCH)
                .flatMap(epoch -> longValueOf(REVISION).map(revision -> new PublishedVersion(epoch, revision)));
    }

    List<DnsName> names() {
        return valuesOf(NAME).map(DnsName::parse).toList();
    }

    private Optional<Long> longValueOf(String key) {
        return valuesOf(key).findFirst().map(Long::parseLong);
    }

    private Stream<String> valuesOf(String key) {
        return strings.stream().filter(string -> string.startsWith(key)).map(string -> string.substring(key.length()));
    }
}
