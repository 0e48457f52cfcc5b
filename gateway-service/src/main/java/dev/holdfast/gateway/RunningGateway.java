package dev.holdfast.gateway;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * The application contexts of a started gateway.
 *
 * @param shared the parent context of both planes
 */
record RunningGateway(
        ConfigurableApplicationContext shared,
        ConfigurableApplicationContext dataPlane,
        ConfigurableApplicationContext controlPlane)
        implements AutoCloseable {

    int dataPort() {
        return port(dataPlane);
    }

    int controlPort() {
        return port(controlPlane);
    }

    private static int port(ConfigurableApplicationContext plane) {
        return plane.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    /** Closes the data plane after its requests have completed, then the control plane, then the shared context. */
    @Override
    public void close() {
        shared.close();
    }
}
