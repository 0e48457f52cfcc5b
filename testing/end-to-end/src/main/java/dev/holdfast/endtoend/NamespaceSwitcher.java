package dev.holdfast.endtoend;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Moves a thread into another network namespace with {@code setns}, for which Java has no API. */
final class NamespaceSwitcher {

    private static final int READ_ONLY = 0;

    private static final int CLONE_NEWNET = 0x40000000;

    private static final Linker LINKER = Linker.nativeLinker();

    private static final MethodHandle OPEN = downcall(
            "open",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));

    private static final MethodHandle SET_NAMESPACE =
            downcall("setns", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private static final MethodHandle CLOSE =
            downcall("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private NamespaceSwitcher() {}

    @SuppressWarnings("restricted") // The signatures match the C library.
    private static MethodHandle downcall(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), descriptor, options);
    }

    /**
     * Moves the calling thread into the namespace. It must be a platform thread. Threads that it starts inherit the
     * namespace.
     *
     * @param namespace the file that {@code ip netns} created
     */
    static void enter(Path namespace) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom(namespace.toString()), READ_ONLY);
            if (file < 0) {
                throw new IOException("cannot open network namespace " + namespace);
            }
            int result = (int) SET_NAMESPACE.invokeExact(file, CLONE_NEWNET);
            int _ = (int) CLOSE.invokeExact(file);
            if (result != 0) {
                throw new IOException("cannot enter network namespace " + namespace);
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
