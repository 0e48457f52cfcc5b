package dev.holdfast.controller;

import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.release.ReleaseReconciler;
import dev.holdfast.controller.release.ReleaseSource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Puts a Helm release into effect. Neither traffic nor failover depends on it.
 *
 * <p>It keeps no state that a restart must not lose, and derives each action from what it has just read. Two replicas
 * therefore take the same actions while the controller itself is replaced.
 */
@Command(name = "kubernetes-controller", mixinStandardHelpOptions = true)
public final class KubernetesController implements Callable<Integer> {

    private static final Logger log = LoggerFactory.getLogger(KubernetesController.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final int REQUEST_TIMEOUT_MILLIS = 10_000;

    @Option(names = "--namespace", required = true, description = "Namespace of the release.")
    private String namespace = "";

    @Option(names = "--prefix", required = true, description = "Prefix of the names of the release's objects.")
    private String prefix = "";

    @Option(names = "--image", required = true, description = "Image of this container.")
    private String image = "";

    @Mixin
    private HoldfastApi api = new HoldfastApi();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new KubernetesController()).execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        // A failed request is repeated only after everything has been read again.
        Config config = new ConfigBuilder(Config.autoConfigure(null))
                .withNamespace(namespace)
                .withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            ReleaseSource source = new ReleaseSource(client, prefix);
            ReleaseReconciler reconciler = new ReleaseReconciler(client, api, image, InstantSource.system());
            String lastError = "";
            while (true) {
                try {
                    source.read().ifPresent(reconciler::reconcileIfDue);
                    lastError = "";
                } catch (RuntimeException e) {
                    String error = NestedExceptionUtils.getMostSpecificCause(e).toString();
                    if (!error.equals(lastError)) {
                        log.warn("Cannot read the release or report its status, retrying: {}", error);
                    }
                    lastError = error;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }
}
