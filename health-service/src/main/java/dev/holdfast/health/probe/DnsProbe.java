package dev.holdfast.health.probe;

import dev.holdfast.model.check.DnsCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;
import reactor.netty.udp.UdpClient;

/** Sends a DNS query to the node over UDP. Ignores responses to other queries. */
final class DnsProbe implements ProtocolProbe {

    private final UdpClient client;

    DnsProbe(LoopResources loops) {
        this.client = UdpClient.create().runOn(loops, SocketConnector.NATIVE);
    }

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        DnsCheck check = target.check().dns().orElseThrow();
        Message query = buildQuery(check);
        return client.host(target.checkAddress().host())
                .port(target.checkAddress().port())
                .connect()
                .flatMap(connection -> connection
                        .outbound()
                        .sendByteArray(Mono.just(query.toWire()))
                        .then()
                        .thenMany(connection.inbound().receive().asByteArray())
                        .map(DnsProbe::parse)
                        .filter(response -> response.getHeader().getID()
                                == query.getHeader().getID())
                        .next()
                        .map(response -> evaluate(response, check))
                        .doFinally(any -> connection.dispose()));
    }

    private static ProbeOutput evaluate(Message response, DnsCheck check) {
        String question = check.recordType() + " " + check.name();
        if (response.getRcode() != Rcode.NOERROR) {
            return ProbeOutput.unexpected("received %s for %s".formatted(Rcode.string(response.getRcode()), question));
        }
        List<Record> records = response.getSection(Section.ANSWER).stream()
                .filter(entry ->
                        entry.getType() == Type.value(check.recordType().name()))
                .toList();
        // A truncated response has more records than fit, so it counts as having records.
        if (records.isEmpty() && !response.getHeader().getFlag(Flags.TC)) {
            return ProbeOutput.unexpected("received no record for " + question);
        }
        return ProbeOutput.success("%s is %s"
                .formatted(
                        question,
                        records.isEmpty()
                                ? "present (truncated response)"
                                : ProbeOutput.quoteExcerpt(records.getFirst().rdataToString())));
    }

    private static Message buildQuery(DnsCheck check) {
        try {
            Name name = Name.fromString(check.name(), Name.root);
            return Message.newQuery(
                    Record.newRecord(name, Type.value(check.recordType().name()), DClass.IN));
        } catch (TextParseException e) {
            throw new IllegalArgumentException("invalid DNS name passed validation: " + check.name(), e);
        }
    }

    private static Message parse(byte[] datagram) {
        try {
            return new Message(datagram);
        } catch (IOException e) {
            throw new UncheckedIOException("not a DNS message", e);
        }
    }
}
