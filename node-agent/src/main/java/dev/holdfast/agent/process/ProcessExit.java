package dev.holdfast.agent.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.time.Duration;

/** Waits for the exit of a process that is not a child, for which Java can only poll. See pidfd_open(2). */
public final class ProcessExit {

    /** The same on all architectures. glibc has a wrapper only since version 2.36. */
    private static final long SYS_PIDFD_OPEN = 434;

    private static final short POLLIN = 1;

    private static final MethodHandle SYSCALL = link(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle POLL =
            link("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle CLOSE = link("close", FunctionDescriptor.ofVoid(JAVA_INT));

    private ProcessExit() {}

    /**
     * Blocks until the process exits or the timeout expires. Ignores interrupts, and needs a platform thread.
     *
     * @return false if it could not wait: the process is gone, a signal arrived, Linux is older than 5.3, or a seccomp
     *     filter forbids the call
     */
    public static boolean await(long pid, Duration timeout) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) (long) SYSCALL.invokeExact(SYS_PIDFD_OPEN, pid, 0L);
            if (descriptor < 0) {
                return false;
            }
            try {
                // struct pollfd { int fd; short events; short revents; }
                MemorySegment request = arena.allocate(JAVA_INT, 2);
                request.set(JAVA_INT, 0, descriptor);
                request.set(JAVA_SHORT, Integer.BYTES, POLLIN);
                return (int) POLL.invokeExact(request, 1L, Math.toIntExact(timeout.toMillis())) >= 0;
            } finally {
                CLOSE.invokeExact(descriptor);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot wait for process " + pid, e);
        }
    }

    @SuppressWarnings("restricted") // The descriptors match the manual pages.
    private static MethodHandle link(String function, FunctionDescriptor descriptor, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(function), descriptor, options);
    }
}
