package dev.holdfast.controlplane;

import dev.holdfast.failover.FailoverServiceApplication;
import dev.holdfast.health.HealthServiceApplication;
import dev.holdfast.platform.web.VirtualThreadWatchdog;
import dev.holdfast.region.RegionServiceApplication;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import org.slf4j.LoggerFactory;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;

/**
 * Runs region-service, health-service and failover-service in one JVM, so that their libraries are loaded and compiled
 * once (ADR 81). Each has its own application context, port and connections, and calls the others over REST.
 *
 * <p>All three read the same arguments, environment and configuration files. Each activates the profile of its name,
 * such as {@code health-service}. None reports readiness before all have started, so one probe covers the process. The
 * process exits with status 1 if one of them cannot start.
 */
public final class ControlPlane {

    private record Service(String name, Class<?> application) {}

    private static final List<Service> SERVICES = List.of(
            new Service("failover-service", FailoverServiceApplication.class),
            new Service("health-service", HealthServiceApplication.class),
            new Service("region-service", RegionServiceApplication.class));

    private ControlPlane() {}

    /**
     * Starts each service on its own thread.
     *
     * @throws InterruptedException if interrupted while a service reads its settings; later services are not started
     */
    public static void main(String[] arguments) throws InterruptedException {
        VirtualThreadWatchdog.install();
        Phaser started = new Phaser(SERVICES.size()) {
            // The garbage of the startup is a third of the heap, and would stay until the heap is full.
            @Override
            protected boolean onAdvance(int phase, int parties) {
                System.gc();
                return true;
            }
        };
        for (Service service : SERVICES) {
            CountDownLatch initialized = new CountDownLatch(1);
            SpringApplicationBuilder application = newApplication(service).listeners(event -> {
                if (event instanceof ApplicationContextInitializedEvent) {
                    initialized.countDown();
                } else if (event instanceof ApplicationStartedEvent) {
                    started.arriveAndAwaitAdvance();
                }
            });
            Thread.ofPlatform().name(service.name()).start(() -> run(service, application, arguments));
            // Logging is global, and its initialization is not thread-safe. The rest of the startup runs in parallel.
            initialized.await();
        }
    }

    private static SpringApplicationBuilder newApplication(Service service) {
        return new SpringApplicationBuilder(service.application())
                .main(service.application())
                .profiles(service.name())
                .properties(Map.of(
                        "spring.config.location[0]",
                        defaultsOf(service.application()),
                        "spring.config.location[1]",
                        "optional:file:./;optional:file:./config/;optional:file:./config/*/",
                        "management.metrics.use-global-registry",
                        false,
                        "logging.structured.ecs.service.name",
                        "control-plane"));
    }

    /** Returns the URL of the service's own {@code application.yaml}, of which the class path has three. */
    private static String defaultsOf(Class<?> application) {
        String classFile = application.getName().replace('.', '/') + ".class";
        return Objects.requireNonNull(application.getResource("/" + classFile))
                .toString()
                .replace(classFile, "application.yaml");
    }

    /** Spring Boot has already reported the cause of a failure. */
    private static void run(Service service, SpringApplicationBuilder application, String[] arguments) {
        try {
            application.run(arguments);
        } catch (RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(ControlPlane.class).error("{} could not start: {}", service.name(), e.toString());
            System.exit(1);
        }
    }
}
