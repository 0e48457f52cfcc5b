package dev.holdfast.platform.signal;

import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.postgres.PostgresStoreAutoConfiguration;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.tls.InternalTls;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Starts the {@link ReplicaReporter} of a control service. */
@AutoConfiguration(after = PostgresStoreAutoConfiguration.class)
@ConditionalOnBean(ReplicaReports.class)
public class SignalAutoConfiguration {

    @Bean
    ReplicaReporter replicaReporter(
            ReplicaReports reports,
            ReconcilerRuntime runtime,
            Environment environment,
            List<SignalSource> sources,
            List<ProcessSource> processes) {
        return new ReplicaReporter(
                reports,
                environment.getRequiredProperty("spring.application.name"),
                runtime.holder(),
                sources,
                processes,
                Clock.systemUTC());
    }

    @Bean
    ProcessSource ownProcess(Environment environment) {
        String service = environment.getRequiredProperty("spring.application.name");
        String id = environment.getProperty("HOSTNAME", service) + "-" + UUID.randomUUID();
        return now -> List.of(ProcessView.observed(service, id, true, Optional.of(Version.CURRENT), now));
    }

    /** Reports when the certificate of this replica expires, if it uses TLS. */
    @Bean
    SignalSource ownCertificateSignals(ObjectProvider<Credentials> credentials, Environment environment) {
        String service = environment.getRequiredProperty("spring.application.name");
        Optional<InternalTls> tls =
                credentials.getIfAvailable(() -> Credentials.NONE).tls();
        return () -> tls.map(InternalTls::expiresAt).stream()
                .map(expiresAt -> new Signal(
                        AlertType.CERTIFICATE_EXPIRING,
                        Map.of(Signal.COMPONENT, service),
                        Duration.between(Instant.now(), expiresAt).toDays(),
                        "The certificate of %s is valid until %s.".formatted(service, expiresAt)))
                .toList();
    }
}
