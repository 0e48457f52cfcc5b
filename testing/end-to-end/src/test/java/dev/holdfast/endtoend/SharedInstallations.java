package dev.holdfast.endtoend;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Keeps at most one installation running, because each is a dozen JVMs. Classes that start their own run first, followed
 * by the users of each shared installation. Registered in {@code junit-platform.properties}. Not thread-safe.
 */
final class SharedInstallations implements ClassOrderer {

    private static final Namespace NAMESPACE = Namespace.create(SharedInstallations.class);
    private static final String RUNNING = "running";
    private static final List<Class<?>> EXTENSIONS =
            List.of(DefaultQuickstart.class, SharedQuickstart.class, SharedDistributedSuite.class);

    /** Returns the installation of this type, stopping any other first. JUnit stops the last one after all tests. */
    static <T extends AutoCloseable> T get(ExtensionContext context, Class<T> type, Supplier<T> start) {
        ExtensionContext.Store store = context.getRoot().getStore(NAMESPACE);
        if (!type.isInstance(store.get(RUNNING))) {
            stop(context);
            store.put(RUNNING, start.get());
        }
        return Objects.requireNonNull(store.get(RUNNING, type));
    }

    /** Stops the running installation, if any, so that the next test gets a new one. */
    static void stop(ExtensionContext context) {
        if (context.getRoot().getStore(NAMESPACE).remove(RUNNING) instanceof AutoCloseable running) {
            try {
                running.close();
            } catch (Exception e) {
                throw new IllegalStateException("could not stop the previous installation", e);
            }
        }
    }

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparingInt(SharedInstallations::group)
                        .thenComparing(ClassDescriptor::getDisplayName));
    }

    private static int group(ClassDescriptor test) {
        return test.findRepeatableAnnotations(ExtendWith.class).stream()
                .flatMap(annotation -> Stream.of(annotation.value()))
                .mapToInt(EXTENSIONS::indexOf)
                .max()
                .orElse(-1);
    }
}
