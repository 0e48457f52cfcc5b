package dev.holdfast.platform.access;

import dev.holdfast.platform.store.ClusterStateStore;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.handler.MappedInterceptor;

/** Enforces grants in a control service, and records denials. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public class AccessAutoConfiguration {

    @Bean
    ClusterAccessInterceptor clusterAccessInterceptor(ClusterStateStore store, List<ClusterOwnership> owners) {
        return new ClusterAccessInterceptor(store, owners);
    }

    @Bean
    MappedInterceptor clusterAccessMapping(ClusterAccessInterceptor interceptor) {
        return new MappedInterceptor(null, interceptor);
    }

    @Bean
    DenialJournal denialJournal(ClusterStateStore store) {
        return new DenialJournal(store, System::nanoTime);
    }
}
