package dev.holdfast.platform.signal;

import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.postgres.PostgresStoreAutoConfiguration;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Starts the {@link ReplicaReporter} of a control service. */
@AutoConfiguration(after = PostgresStoreAutoConfiguration.class)
@ConditionalOnBean(ReplicaReports.class)
public class SignalAutoConfiguration {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    @Bean
    ReplicaReporter replicaReporter(
            ReplicaReports reports, ReconcilerRuntime runtime, Environment environment, List<SignalSource> sources) {
        return new ReplicaReporter(
                reports,
                environment.getRequiredProperty("spring.application.name"),
                runtime.holder(),
                sources,
                Clock.systemUTC());
    }

    @Bean
    Controller<String> replicaReportController(ReconcilerRuntime runtime, ReplicaReporter reporter) {
        Duration timeToLive = ReplicaReports.TIME_TO_LIVE;
        return runtime.newController(
                new ControllerOptions("replica-report", 1, timeToLive, RETRY_INTERVAL, timeToLive.dividedBy(3)),
                reporter);
    }
}
