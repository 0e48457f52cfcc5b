package dev.holdfast.region.matrix;

import dev.holdfast.api.RegionMatrixView;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/region-matrix}. */
@RestController
@Tag(name = "Regions")
class RegionMatrixController {

    private final RegionMatrixService matrix;

    RegionMatrixController(RegionMatrixService matrix) {
        this.matrix = matrix;
    }

    @GetMapping("/api/v1/region-matrix")
    @Operation(
            operationId = "getRegionMatrix",
            summary = "Get the region matrix",
            description = "Shows latency, reachability and replication lag between regions.")
    RegionMatrixView matrix() {
        return matrix.currentMatrix();
    }
}
