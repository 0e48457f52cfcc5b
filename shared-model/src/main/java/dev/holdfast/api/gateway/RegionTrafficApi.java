package dev.holdfast.api.gateway;

import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The region traffic API that each gateway serves on its control port. */
@HttpExchange("/api/v1/gateway/traffic")
public interface RegionTrafficApi {

    @GetExchange
    GatewayTrafficView traffic();
}
