package dev.holdfast.gateway.forwarding;

import io.netty.handler.codec.http2.HttpConversionUtil.ExtensionHeaderNames;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The headers that are for the other end of one connection only (RFC 9110, 7.6.1). */
final class HopByHop {

    /** With those by which Netty tells what of HTTP/2 has no place in HTTP/1.1, and what only gateways tell one another. */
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
                            RefusedException.HEADER),
                    Arrays.stream(ExtensionHeaderNames.values())
                            .map(name -> name.text().toString()))
            .collect(Collectors.toUnmodifiableSet());

    private final Set<String> named;

    private HopByHop(Set<String> named) {
        this.named = named;
    }

    /** @param options the message's {@code Connection} headers, which may name more */
    static HopByHop of(List<String> options) {
        Set<String> named = new HashSet<>();
        for (String line : options) {
            for (String option : line.split(",", -1)) {
                named.add(option.strip().toLowerCase(Locale.ROOT));
            }
        }
        return new HopByHop(named);
    }

    static boolean isAlways(String name) {
        return ALWAYS.contains(name.toLowerCase(Locale.ROOT));
    }

    boolean contains(String name) {
        String plain = name.toLowerCase(Locale.ROOT);
        return ALWAYS.contains(plain) || named.contains(plain);
    }
}
