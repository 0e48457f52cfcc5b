package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.UUID;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Configures the reconciler runtime of a control service. */
@AutoConfiguration
@Import(Controllers.class)
public class ReconcilerAutoConfiguration {
    @Bean
    ReconcilerRuntime reconcilerRuntime(
            ClusterStateStore store, Leases leases, Environment environment, MeterRegistry meters) {
        // The process ID lets an operator find the holder of a lease.
        String holder = environment.getRequiredProperty("spring.application.name") + " "
                + ProcessHandle.current().pid() + " " + UUID.randomUUID();
        return new ReconcilerRuntime(store, leases, holder, System::nanoTime, meters);
    }
}
