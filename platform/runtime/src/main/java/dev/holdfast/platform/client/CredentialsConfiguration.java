package dev.holdfast.platform.client;

import dev.holdfast.platform.authentication.AccessSettings;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.secret.SecretFileSettings;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.platform.tls.InternalTls;
import dev.holdfast.platform.tls.InternalTlsSettings;
import dev.holdfast.platform.tls.ServerNames;
import java.io.File;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Loads the tokens and certificates of a process, and keeps them current. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AccessSettings.class, InternalTlsSettings.class, SecretFileSettings.class})
@Import(TokenDirectory.class)
public class CredentialsConfiguration {

    private static final int RELOAD_INTERVAL_SECONDS = 2;

    /** The executor is not a bean, because Spring Boot would use it in place of the application's task executor. */
    @Bean
    DisposableBean tokenReload(TokenDirectory tokens) {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("token-reload").factory());
        if (tokens.hasFiles()) {
            var _ = executor.scheduleWithFixedDelay(
                    tokens::reload, RELOAD_INTERVAL_SECONDS, RELOAD_INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
        return executor::shutdownNow;
    }

    @Bean
    SecretFiles secretFiles(SecretFileSettings settings) {
        return new SecretFiles(settings.directory().map(File::toPath));
    }

    @Bean
    ClientBundles clientBundles(ObjectProvider<SslBundles> bundles) {
        return bundles.stream().findFirst().map(ClientBundles::new).orElse(ClientBundles.NONE);
    }

    @Bean
    Credentials credentials(
            TokenDirectory tokens,
            InternalTlsSettings settings,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<ServerNames> serverNames,
            Optional<SharedTokenAgents> sharedTokenAgents) {
        Optional<InternalTls> tls = settings.enabled()
                ? Optional.of(new InternalTls(
                        bundles.getObject(), settings.bundle(), serverNames.getIfAvailable(() -> ServerNames.NONE)))
                : Optional.empty();
        return new Credentials(tokens::serviceToken, tls, sharedTokenAgents.orElse(SharedTokenAgents.NONE));
    }
}
