package dev.holdfast.region.evacuation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.client.ServiceReplicas;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class SwitchoverRequesterTest {

    @Test
    void throttlesRequestsUntilEvacuationIsForgotten() {
        RegionId eu = new RegionId("eu");
        ClusterId db = new ClusterId("db");
        List<NodeId> candidates = List.of(new NodeId("db-2"), new NodeId("db-3"));
        List<PrimariesApi.SwitchoverCommand> requests = new ArrayList<>();
        SwitchoverRequester requester = new SwitchoverRequester(
                new ServiceReplicas<PrimariesApi>(
                        () -> Map.of("failover", (_, request) -> {
                            requests.add(request);
                            throw new ResourceAccessException("no response");
                        }),
                        ServiceReplicas.newSelector("test", new SimpleMeterRegistry())),
                Runnable::run,
                () -> 0);

        requester.requestSwitchover(eu, db, candidates);
        requester.requestSwitchover(eu, db, candidates);
        requester.clearAttempts(eu);
        requester.requestSwitchover(eu, db, candidates);

        var first = new PrimariesApi.SwitchoverCommand(candidates.getFirst(), "evacuation of region eu");
        assertThat(requests).containsExactly(first, first);
    }
}
