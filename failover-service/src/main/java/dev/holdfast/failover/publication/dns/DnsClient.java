package dev.holdfast.failover.publication.dns;

import dev.holdfast.failover.publication.PublicationException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Update;

/** A client for the primary server of the zones. All messages are signed with TSIG and sent over TCP. Thread-safe. */
public final class DnsClient {

    private final String host;
    private final int port;
    private final TSIG key;
    private final Duration timeout;

    /** Creates a client. The host is an address, or a name that is resolved for each call. */
    public DnsClient(String host, int port, TSIG key, Duration timeout) {
        this.host = host;
        this.port = port;
        this.key = key;
        this.timeout = timeout;
    }

    /** Returns the records with the given name and type, or an empty list. */
    List<Record> query(Name name, int type) throws PublicationException {
        Message query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
        // Disable recursion, because cached data is not authoritative.
        query.getHeader().unsetFlag(Flags.RD);
        Message response = send(query);
        int code = response.getRcode();
        if (code != Rcode.NOERROR && code != Rcode.NXDOMAIN) {
            throw rejectedException("the query for " + name, code);
        }
        if (!response.getHeader().getFlag(Flags.AA)) {
            throw new PublicationException(this + " is not authoritative for " + name);
        }
        return response.getSection(Section.ANSWER).stream()
                .filter(found -> found.getType() == type && found.getName().equals(name))
                .toList();
    }

    /** Sends the update. Returns false if one of its prerequisites is not met. */
    boolean update(Update update) throws PublicationException {
        int code = send(update).getRcode();
        return switch (code) {
            case Rcode.NOERROR -> true;
            case Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.NXRRSET, Rcode.YXRRSET -> false;
            default -> throw rejectedException("the update", code);
        };
    }

    private Message send(Message request) throws PublicationException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new PublicationException("cannot resolve the DNS server name " + host);
        }
        SimpleResolver resolver = new SimpleResolver(address);
        resolver.setTCP(true);
        resolver.setTSIGKey(key);
        resolver.setTimeout(timeout);
        try {
            Message response = resolver.send(request);
            if (response.getRcode() == Rcode.NOERROR && !response.isVerified()) {
                throw new PublicationException(this + " sent a response that is not signed with the key");
            }
            return response;
        } catch (IOException e) {
            throw new PublicationException(this + " sent no valid response: " + describe(e), e);
        }
    }

    private static String describe(IOException failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private PublicationException rejectedException(String request, int code) {
        return new PublicationException(this + " rejected " + request + ": " + Rcode.string(code));
    }

    @Override
    public String toString() {
        return "DNS server " + host + ":" + port;
    }
}
