package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

class ZoneAwareRoutingTest {

    @SeededTest
    void distributesByCapacityWithMinimalCrossZoneTraffic(Generator random) {
        List<Integer> weights = random.listOf(1, 6, () -> random.between(1, 1000));
        Map<Locality, Double> capacity = new LinkedHashMap<>();
        for (int i = 0; i < weights.size(); i++) {
            capacity.put(new Locality(new RegionId("r"), new ZoneId("z" + i)), (double) weights.get(i));
        }
        double sum = weights.stream().mapToInt(Integer::intValue).sum();
        double fromEach = 1.0 / capacity.size();
        Map<Locality, Double> received = new HashMap<>();
        capacity.forEach((local, zoneCapacity) -> {
            Map<Locality, Double> shares = ZoneAwareRouting.trafficShares(capacity, local);
            assertThat(shares.get(local)).isCloseTo(Math.min(1, zoneCapacity / sum / fromEach), within(1e-9));
            shares.forEach((locality, share) -> received.merge(locality, share * fromEach, Double::sum));
        });
        capacity.forEach((locality, zoneCapacity) ->
                assertThat(received.get(locality)).isCloseTo(zoneCapacity / sum, within(1e-9)));
    }
}
