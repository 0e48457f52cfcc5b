package dev.holdfast.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Tests a property by running a method once for each seed from 1 to {@link #seeds}. The method's only parameter is a
 * {@link Generator}. All runs share the instance of the test class. A failure names its seed, and
 * {@code -Dholdfast.test.seed=SEED} runs only that one. A plain {@code verify} stops after the first 50.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(SeededTest.Runner.class)
public @interface SeededTest {

    int seeds() default 1000;

    /** Replaces the single invocation of the method, so that a report lists one test instead of one for each seed. */
    final class Runner implements InvocationInterceptor, ParameterResolver {

        private static final String PROPERTY = "holdfast.test.seed";
        private static final String LIMIT = "holdfast.test.max-seeds";

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Generator.class;
        }

        @Override
        public Generator resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return new Generator(0);
        }

        @Override
        public void interceptTestMethod(
                Invocation<@Nullable Void> invocation,
                ReflectiveInvocationContext<Method> call,
                ExtensionContext context)
                throws IllegalAccessException {
            invocation.skip();
            Method method = call.getExecutable();
            method.setAccessible(true);
            Optional<Long> only = context.getConfigurationParameter(PROPERTY, Long::valueOf);
            long limit = context.getConfigurationParameter(LIMIT, Long::valueOf).orElse(Long.MAX_VALUE);
            long last = only.orElse(
                    Math.min(limit, method.getAnnotation(SeededTest.class).seeds()));
            for (long seed = only.orElse(1L); seed <= last; seed++) {
                try {
                    method.invoke(context.getRequiredTestInstance(), new Generator(seed));
                } catch (InvocationTargetException e) {
                    throw new AssertionError(
                            "Failed with -D" + PROPERTY + "=" + seed + ": " + e.getCause(), e.getCause());
                }
            }
        }
    }
}
