package dev.holdfast.platform.store;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.TrafficClient;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** A gateway that supports only the requests that a test needs. */
public class FakeGateway implements GatewayApi {

    /** Returns a client that calls the gateways on the caller's thread. */
    public static TrafficClient clientOf(Supplier<Map<String, GatewayApi>> gateways) {
        return new TrafficClient(gateways, true, Runnable::run);
    }

    public static GatewayApi ofNode(Function<NodeId, GatewayNodeView> response) {
        return new FakeGateway() {
            @Override
            public GatewayNodeView node(NodeId id) {
                return response.apply(id);
            }
        };
    }

    public static GatewayApi ofNodes(Function<ClusterId, List<NodeTrafficView>> response) {
        return new FakeGateway() {
            @Override
            public List<NodeTrafficView> nodes(ClusterId id) {
                return response.apply(id);
            }
        };
    }

    public static GatewayApi ofTraffic(Supplier<GatewayTrafficView> response) {
        return new FakeGateway() {
            @Override
            public GatewayTrafficView traffic() {
                return response.get();
            }
        };
    }

    public static GatewayApi ofOutcomes(IntFunction<RequestOutcomesView> response) {
        return new FakeGateway() {
            @Override
            public RequestOutcomesView outcomes(int seconds) {
                return response.apply(seconds);
            }
        };
    }

    @Override
    public GatewayNodeView node(NodeId id) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<NodeTrafficView> nodes(ClusterId id) {
        throw new UnsupportedOperationException();
    }

    @Override
    public GatewayTrafficView traffic() {
        throw new UnsupportedOperationException();
    }

    @Override
    public RequestOutcomesView outcomes(int seconds) {
        throw new UnsupportedOperationException();
    }
}
