package dev.holdfast.gateway.client;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The address ranges of proxies that are trusted to report client addresses. */
public final class TrustedAddresses {

    private static final int IPV4_BITS = 32;

    private static final int IPV6_BITS = 128;

    private final List<IpSubnetFilterRule> ranges;

    /**
     * Parses the configured ranges.
     *
     * @param setting name of the setting, for error messages
     * @param configured addresses and ranges such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException if an entry is malformed
     */
    public TrustedAddresses(String setting, List<String> configured) {
        ranges = configured.stream().map(range -> parseRange(setting, range)).toList();
    }

    private static IpSubnetFilterRule parseRange(String setting, String configured) {
        int slash = configured.indexOf('/');
        String address = slash < 0 ? configured : configured.substring(0, slash);
        int bits = address.indexOf(':') < 0 ? IPV4_BITS : IPV6_BITS;
        try {
            int prefix = slash < 0 ? bits : Integer.parseInt(configured.substring(slash + 1));
            if (prefix < 0 || prefix > bits) {
                throw new IllegalArgumentException(
                        "the prefix length must be between 0 and " + bits + " (got " + prefix + ")");
            }
            return new IpSubnetFilterRule(InetAddress.ofLiteral(address), prefix, IpFilterRuleType.ACCEPT);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    setting + " must contain IP addresses or ranges such as 10.0.0.0/8 (got " + configured + ")", e);
        }
    }

    public boolean contains(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress inet) {
            for (IpSubnetFilterRule range : ranges) {
                if (range.matches(inet)) {
                    return true;
                }
            }
        }
        return false;
    }

    boolean contains(InetAddress address) {
        return !ranges.isEmpty() && contains(new InetSocketAddress(address, 0));
    }
}
