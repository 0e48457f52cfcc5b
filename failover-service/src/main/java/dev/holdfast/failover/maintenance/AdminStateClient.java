package dev.holdfast.failover.maintenance;

import dev.holdfast.api.AdminStateRequest;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.access.OnBehalfOf;
import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.platform.client.CallHeaders;
import dev.holdfast.platform.client.ServiceReplicas;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.web.client.RestClientException;

/** Sets node admin states through region-service, on behalf of the user who started the operation. */
public final class AdminStateClient {

    private final ServiceReplicas<NodesApi> regionService;

    public AdminStateClient(ServiceReplicas<NodesApi> regionService) {
        this.regionService = regionService;
    }

    /**
     * Sets the admin state, unless the node has been modified concurrently.
     *
     * @throws RestClientException if the state was not set
     */
    public NodesApi.UpdatedNode setAdminState(Action.SetAdminState action, String onBehalfOf) {
        Map<String, String> headers =
                Map.of(OnBehalfOf.HEADER, onBehalfOf, HttpHeaders.IF_MATCH, VersionTag.of(action.expectedVersion()));
        AdminStateRequest request = new AdminStateRequest(action.adminState(), Optional.of(action.reason()));
        return CallHeaders.with(
                headers, () -> regionService.call(api -> api.setAdminState(action.node(), action.force(), request)));
    }
}
