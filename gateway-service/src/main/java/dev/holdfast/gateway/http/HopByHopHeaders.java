package dev.holdfast.gateway.http;

import io.netty.handler.codec.http2.HttpConversionUtil.ExtensionHeaderNames;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies headers that apply to a single connection and must not be forwarded (RFC 9110, section 7.6.1). */
public final class HopByHopHeaders {

    /** Includes Netty's HTTP/2 extension headers, and the internal headers of gateways. */
    private static final Set<String> ALWAYS = Stream.concat(
                    Stream.of(
                            "connection",
                            "keep-alive",
                            "proxy-authenticate",
                            "proxy-authorization",
                            "proxy-connection",
                            "te",
                            "transfer-encoding",
                            "upgrade",
                            RequestTarget.HEADER,
                            RequestRejectedException.HEADER),
                    Arrays.stream(ExtensionHeaderNames.values())
                            .map(name -> name.text().toString()))
            .collect(Collectors.toUnmodifiableSet());

    private final Set<String> named;

    private HopByHopHeaders(Set<String> named) {
        this.named = named;
    }

    /**
     * Returns the hop-by-hop headers of a message.
     *
     * @param options its {@code Connection} headers, which may name additional ones
     */
    public static HopByHopHeaders of(List<String> options) {
        Set<String> named = new HashSet<>();
        for (String line : options) {
            for (String option : line.split(",", -1)) {
                named.add(option.strip().toLowerCase(Locale.ROOT));
            }
        }
        return new HopByHopHeaders(named);
    }

    public static boolean isAlwaysHopByHop(String name) {
        return ALWAYS.contains(name.toLowerCase(Locale.ROOT));
    }

    public boolean contains(String name) {
        String lowercase = name.toLowerCase(Locale.ROOT);
        return ALWAYS.contains(lowercase) || named.contains(lowercase);
    }
}
