package dev.holdfast.controller.rollout;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.api.Progress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The three nodes of the highly available store, which cannot keep an operation about themselves. */
record StoreQuorum(HoldfastApi api) implements Quorum {

    private static final Logger log = LoggerFactory.getLogger(StoreQuorum.class);

    private static final ApiPath STORE = ApiPath.of("store");

    @Override
    public Roles roles() {
        JsonNode store = api.failover().get(STORE);
        return Roles.of(store, store.path("nodes").size());
    }

    @Override
    public Progress request(PodState pod) {
        JsonNode store = api.failover().get(STORE);
        Roles roles = Roles.of(store, store.path("nodes").size());
        long streaming = store.path("nodes")
                .valueStream()
                .filter(node -> node.hasNonNull("upstream"))
                .count();
        if (roles.primary().isEmpty()
                || !roles.steady()
                || store.at("/guaranteed/standbys").size() < 2
                || streaming < 2) {
            return Progress.waiting("the store needs two synchronous standbys before " + pod.name() + " is replaced");
        }
        if (!roles.isPrimary(pod)) {
            return Progress.DONE;
        }
        api.failover()
                .post(
                        ApiPath.of("store", "switchover"),
                        Json.object()
                                .put("epoch", store.path("epoch").asLong())
                                .put("reason", "replace the pod " + pod.name()),
                        false);
        log.info("Switching the store over before {} is replaced", pod.name());
        return Progress.waiting("the store is switching over");
    }
}
