package dev.holdfast.endtoend;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Takes a thread into another network of this machine, which Java has no call for. */
final class NetworkEntry {

    private static final int READ_ONLY = 0;

    /** {@code CLONE_NEWNET} of Linux. */
    private static final int NETWORK = 0x40000000;

    private static final Linker LINKER = Linker.nativeLinker();

    private static final MethodHandle OPEN = function(
            "open",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));

    private static final MethodHandle SET_NAMESPACE =
            function("setns", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private static final MethodHandle CLOSE =
            function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private NetworkEntry() {}

    @SuppressWarnings("restricted") // The signatures are those of the C library.
    private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), descriptor, options);
    }

    /**
     * The calling thread, which must be a platform thread, and the threads that it starts are in that network from now on.
     *
     * @param namespace as {@code ip netns} keeps it
     */
    static void enter(Path namespace) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom(namespace.toString()), READ_ONLY);
            if (file < 0) {
                throw new IOException(namespace + " can't be opened");
            }
            int result = (int) SET_NAMESPACE.invokeExact(file, NETWORK);
            int _ = (int) CLOSE.invokeExact(file);
            if (result != 0) {
                throw new IOException(namespace + " can't be entered");
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
