package dev.holdfast.gateway;

import dev.holdfast.gateway.forwarding.RequestHeadersFilter;
import dev.holdfast.gateway.http.rules.RequestRulesStage;
import dev.holdfast.gateway.http.rules.ResponseRulesStage;
import dev.holdfast.gateway.http.rules.RouteCompiler;
import dev.holdfast.gateway.http.rules.RouteSelector;
import dev.holdfast.gateway.http.rules.RuleFactories;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.cloud.gateway.handler.predicate.WeightRoutePredicateFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;

/** Configures route selection, and the stages that run the rules of routes. */
@Configuration(proxyBeanMethods = false)
@Import({RuleFactories.class, RouteCompiler.class})
class RouteRulesConfiguration {

    /** The auto-configured factory is disabled together with the weight calculator; see {@link RouteSelector}. */
    @Bean
    WeightRoutePredicateFactory weightPredicateFactory() {
        return new WeightRoutePredicateFactory();
    }

    @Bean
    RouteSelector routeSelector(RoutingTableHolder table, RouteCompiler compiler) {
        return new RouteSelector(
                table, compiler, () -> ThreadLocalRandom.current().nextDouble());
    }

    /** Precedes the rate limit, so that browsers can read its rejections. */
    @Bean
    @Order(-2)
    ResponseRulesStage responseRulesStage(RouteCompiler compiler, RequestHeadersFilter headers) {
        return new ResponseRulesStage(compiler, headers::ownOrigin);
    }

    /** Follows the rate limit, which identifies clients by their own headers. */
    @Bean
    @Order(0)
    RequestRulesStage requestRulesStage(RouteCompiler compiler, RequestHeadersFilter headers) {
        return new RequestRulesStage(compiler, headers::prepare);
    }
}
