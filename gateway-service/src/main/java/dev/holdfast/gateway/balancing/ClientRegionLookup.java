package dev.holdfast.gateway.balancing;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Subnet;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps a client address to a region by longest prefix match. Needs one hash lookup per distinct prefix length. */
final class ClientRegionLookup {

    /** Sorted by descending prefix length. IPv4 and IPv6 keys differ in size, so they never collide. */
    private final SortedMap<Integer, Map<ByteBuffer, RegionId>> byLength = new TreeMap<>(Comparator.reverseOrder());

    ClientRegionLookup(Map<Subnet, RegionId> regions) {
        regions.forEach((subnet, region) -> byLength.computeIfAbsent(subnet.prefixLength(), length -> new HashMap<>())
                .put(ByteBuffer.wrap(subnet.prefixBytes()), region));
    }

    /** Returns the region of the most specific subnet that contains the address, or null if there is none. */
    @Nullable
    RegionId regionOf(InetAddress client) {
        int bits = client.getAddress().length * Byte.SIZE;
        for (Map.Entry<Integer, Map<ByteBuffer, RegionId>> subnets : byLength.entrySet()) {
            int length = subnets.getKey();
            RegionId region =
                    length > bits ? null : subnets.getValue().get(ByteBuffer.wrap(Subnet.prefixBytes(client, length)));
            if (region != null) {
                return region;
            }
        }
        return null;
    }
}
