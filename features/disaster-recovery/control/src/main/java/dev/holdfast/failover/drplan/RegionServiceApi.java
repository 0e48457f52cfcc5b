package dev.holdfast.failover.drplan;

import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.failover.drplan.decision.RegionReport;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.annotation.PutExchange;

/** The requests to region-service that plans and drills send. */
@HttpExchange("/api/v1")
public interface RegionServiceApi {

    /** The part of region-service's {@code EvacuationView} that plans use. */
    record EvacuationStatus(
            String id,
            String phase,
            int moved,
            String status,
            List<String> remainingPrimaries,
            Optional<String> reason) {

        public EvacuationStatus {
            remainingPrimaries = Objects.requireNonNullElse(remainingPrimaries, List.of());
        }

        String describe() {
            return "Evacuation %s is %s: %s.".formatted(id, phase, status);
        }
    }

    @GetExchange("/regions/{region}/health")
    RegionReport regionStatus(@PathVariable RegionId region);

    @PutExchange("/routing-controls/{region}")
    void setControl(@PathVariable RegionId region, @RequestBody RoutingControlRequest request);

    @PutExchange("/routing-controls/{region}/{cluster}")
    void setControl(
            @PathVariable RegionId region, @PathVariable ClusterId cluster, @RequestBody RoutingControlRequest request);

    @PostExchange("/regions/{region}/evacuations")
    EvacuationStatus evacuate(@PathVariable RegionId region, @RequestBody Map<String, Object> request);

    @GetExchange("/evacuations/{id}")
    EvacuationStatus evacuation(@PathVariable String id);

    /** Applies {@code abort} or {@code failback}. */
    @PostExchange("/evacuations/{id}/{action}")
    EvacuationStatus changeEvacuation(
            @PathVariable String id, @PathVariable String action, @RequestBody Map<String, Object> request);

    @GetExchange("/applications/{id}/regions/{region}/scale")
    ResponseEntity<ApplicationScale> scale(@PathVariable ClusterId id, @PathVariable RegionId region);

    @PutExchange("/applications/{id}/regions/{region}/scale")
    void setScale(
            @PathVariable ClusterId id,
            @PathVariable RegionId region,
            @RequestParam String confirm,
            @RequestBody ApplicationScale scale);
}
