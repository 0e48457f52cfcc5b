package dev.holdfast.platform.feed;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Makes a control service serve the routing feed. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import(RoutingFeedController.class)
public class RoutingFeedAutoConfiguration {

    @Bean
    RoutingFeed routingFeed(ClusterStateStore store, ObjectProvider<ClusterStateReplica> replicas) {
        return new RoutingFeed(
                store,
                replicas.stream()
                        .filter(replica -> replica.batchDelay().isZero())
                        .findFirst(),
                () -> UUID.randomUUID().toString(),
                System::nanoTime);
    }
}
