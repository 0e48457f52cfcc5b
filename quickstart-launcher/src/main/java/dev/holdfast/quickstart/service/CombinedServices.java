package dev.holdfast.quickstart.service;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs several services in one JVM, so that their libraries are loaded and compiled once. Each service keeps its own
 * application context, port and credentials. The process exits with code 1 if any of them fails to start.
 */
public final class CombinedServices {

    /** Holds a JSON array of {@link Service}. It contains tokens, which a command line would expose to other users. */
    static final String VARIABLE = "QUICKSTART_SERVICES";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private CombinedServices() {}

    /** A service's name, main class and Spring properties. */
    record Service(String name, String mainClass, Map<String, Object> settings) {}

    /**
     * Starts the services that {@code QUICKSTART_SERVICES} lists, each on its own thread. The arguments are ignored.
     *
     * @throws InterruptedException if interrupted while a service prepares its context; later services are not started
     */
    public static void main(String[] arguments) throws InterruptedException {
        String services = Objects.requireNonNull(System.getenv(VARIABLE), VARIABLE + " must be set");
        for (Service service : List.of(JSON.readValue(services, Service[].class))) {
            CountDownLatch prepared = new CountDownLatch(1);
            Thread.ofPlatform().name(service.name()).start(() -> run(service, prepared));
            // Logging is global, and its initialization is not thread-safe. The rest of startup runs in parallel.
            prepared.await();
        }
    }

    private static void run(Service service, CountDownLatch prepared) {
        SpringApplicationRunListener listener = new SpringApplicationRunListener() {
            @Override
            public void contextPrepared(ConfigurableApplicationContext context) {
                prepared.countDown();
            }
        };
        String[] arguments = {"--spring.application.json=" + JSON.writeValueAsString(service.settings())};
        try {
            SpringApplication.withHook(_ -> listener, () -> invokeMain(service.mainClass(), arguments));
        } catch (RuntimeException | LinkageError e) {
            e.printStackTrace();
            System.err.println(service.name() + " failed to start");
            System.exit(1);
        }
    }

    private static void invokeMain(String mainClass, String[] arguments) {
        try {
            Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object) arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not run " + mainClass, e);
        }
    }
}
