package dev.holdfast.gateway.http.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.traffic.Route;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.server.ServerWebExchange;

class RouteSelectorTest {

    /** The redirect to HTTPS and the forwarding filter must agree on the route of a plain HTTP request. */
    @Test
    void requestKeepsItsRouteWhenTheTableChanges() {
        Route plain = new Route("*", "/").withAllowHttp(true);
        Route secure = new Route("*", "/");
        RoutingTableHolder table = new RoutingTableHolder();
        RouteSelector selector = RouteSelector.withoutPredicates(table);
        ServerWebExchange inFlight = newRequest();

        table.update(TestClusters.state(Map.of("shop", List.of(plain))));
        assertThat(selector.select(inFlight)).extracting(RouteMatch::route).isEqualTo(plain);
        table.update(TestClusters.state(Map.of("shop", List.of(secure))));

        assertThat(selector.select(inFlight)).extracting(RouteMatch::route).isEqualTo(plain);
        assertThat(selector.select(newRequest())).extracting(RouteMatch::route).isEqualTo(secure);
    }

    private static ServerWebExchange newRequest() {
        return MockServerWebExchange.from(MockServerHttpRequest.get("/"));
    }
}
