package dev.holdfast.gateway;

import dev.holdfast.gateway.control.ControlPlane;
import dev.holdfast.gateway.http.accesslog.NonBlockingConsole;
import dev.holdfast.gateway.settings.SpringCloudGatewayProperties;
import dev.holdfast.gateway.shutdown.ConnectionDrain;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import reactor.netty.ReactorNetty;

/**
 * Starts the gateway. A parent context without a web server holds the shared beans, and each plane is a child context
 * with its own port. There is no component scanning: each plane serves only what its configuration class imports.
 */
public final class GatewayServiceApplication {

    /** Replaces the equivalent Spring option, which would exit before the planes have started. */
    private static final String EXIT_AFTER_START = "holdfast.gateway.exit-after-start";

    private GatewayServiceApplication() {}

    public static void main(String[] args) {
        applyNettyDefaults();
        RunningGateway gateway = start(UnaryOperator.identity(), args);
        if (gateway.shared().getEnvironment().getProperty(EXIT_AFTER_START, Boolean.class, false)) {
            System.exit(SpringApplication.exit(gateway.shared()));
        }
    }

    /** Sets system properties that Netty reads once, unless the command line has set them. */
    private static void applyNettyDefaults() {
        // Reactor Netty starts at least four event loops. On fewer CPUs, they preempt each other and the JIT compiler.
        int eventLoops = Math.max(2, Runtime.getRuntime().availableProcessors());
        System.getProperties().putIfAbsent(ReactorNetty.IO_WORKER_COUNT, Integer.toString(eventLoops));
        // Sampling records stack traces and makes calls to buffers polymorphic. The tests and the soak test enable it.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
    }

    /** Starts the gateway. {@code customizer} can add beans to the shared context. */
    static RunningGateway start(UnaryOperator<SpringApplicationBuilder> customizer, String... args) {
        ConfigurableApplicationContext shared = customizer
                .apply(new SpringApplicationBuilder(GatewayConfiguration.class))
                .web(WebApplicationType.NONE)
                .initializers(context -> rejectServerPortProperty(context.getEnvironment()))
                .initializers(context -> SpringCloudGatewayProperties.requireSupported(context.getEnvironment()))
                .run(args);
        try {
            ConfigurableApplicationContext dataPlane = startPlane(shared, DataPlane.class, "data-plane", args);
            ConfigurableApplicationContext controlPlane = startPlane(shared, ControlPlane.class, "control-plane", args);
            dataPlane.getBeanProvider(NonBlockingConsole.class).ifAvailable(NonBlockingConsole::install);
            shared.getBean(ConnectionDrain.class).runOnClose(shared);
            return new RunningGateway(shared, dataPlane, controlPlane);
        } catch (RuntimeException | Error e) {
            shared.close();
            throw e;
        }
    }

    private static void rejectServerPortProperty(Environment environment) {
        String port = environment.getProperty("server.port");
        if (port != null) {
            throw new InvalidConfigurationPropertyValueException(
                    "server.port",
                    port,
                    "The gateway has two ports. Set holdfast.gateway.data-port and "
                            + "holdfast.gateway.control-port instead.");
        }
    }

    private static ConfigurableApplicationContext startPlane(
            ConfigurableApplicationContext shared, Class<?> plane, String configurationName, String... args) {
        return new SpringApplicationBuilder(plane)
                .parent(shared)
                .web(WebApplicationType.REACTIVE)
                .registerShutdownHook(false)
                .properties("spring.config.name=" + configurationName)
                .properties(loggingProperties(shared.getEnvironment()))
                .run(args);
    }

    /**
     * Spring Cloud Context 5.0 resets logging whenever an application starts, before a child context inherits the
     * properties of its parent. Each plane therefore needs its own copy of the logging configuration.
     */
    private static Map<String, Object> loggingProperties(Environment environment) {
        Map<String, Object> properties = new HashMap<>();
        Binder.get(environment)
                .bind("logging", Bindable.mapOf(String.class, String.class))
                .ifBound(logging -> logging.forEach((name, value) -> properties.put("logging." + name, value)));
        return properties;
    }
}
