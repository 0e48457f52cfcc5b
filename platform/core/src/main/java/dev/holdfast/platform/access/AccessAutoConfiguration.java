package dev.holdfast.platform.access;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.platform.authentication.StoredTokens;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.handler.MappedInterceptor;

/** Accepts stored tokens and enforces grants in a control service, and records denials. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import({ClusterAccessInterceptor.class, AcceptedTokensController.class, DenialJournal.class})
public class AccessAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(AccessAutoConfiguration.class);

    @Bean
    MappedInterceptor clusterAccessMapping(ClusterAccessInterceptor interceptor) {
        return new MappedInterceptor(null, interceptor);
    }

    @Bean
    StoredTokens storedTokens(ClusterStateStore store) {
        return new StoredTokens(() -> readTokens(store), System::nanoTime);
    }

    private static Optional<List<AcceptedToken>> readTokens(ClusterStateStore store) {
        try {
            return Optional.of(store.read(StoredToken::accepted));
        } catch (StoreException e) {
            log.warn("Cannot read the stored tokens: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
