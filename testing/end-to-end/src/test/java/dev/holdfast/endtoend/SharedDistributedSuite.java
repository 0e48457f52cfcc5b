package dev.holdfast.endtoend;

import java.nio.file.Files;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Provides one {@link DistributedSuite} for all tests. Each test must leave it healthy. */
final class SharedDistributedSuite implements ParameterResolver {

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == DistributedSuite.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return SharedInstallations.get(context, DistributedSuite.class, SharedDistributedSuite::start);
    }

    private static DistributedSuite start() {
        try {
            return DistributedSuite.start(Files.createTempDirectory("holdfast distributed"));
        } catch (Exception e) {
            throw new IllegalStateException("the suite did not start", e);
        }
    }
}
