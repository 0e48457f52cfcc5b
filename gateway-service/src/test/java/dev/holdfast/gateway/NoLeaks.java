package dev.holdfast.gateway;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a test class if Netty then detects an unreleased buffer. An earlier test class may have caused the leak. */
public final class NoLeaks implements AfterAllCallback {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Queue<String> LEAKS = new ConcurrentLinkedQueue<>();

    private static final AtomicBoolean ALLOCATED = new AtomicBoolean();

    /** Must run before any test class is loaded, because existing leak detectors are not replaced. */
    public NoLeaks() {
        // Track every buffer and where it was allocated, but do not take a stack trace on each access.
        System.getProperties().putIfAbsent("io.netty.leakDetection.targetRecords", "0");
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new ResourceLeakDetectorFactory() {
            @Override
            @SuppressWarnings("deprecation") // Netty's other factory methods delegate to this one.
            public <T> ResourceLeakDetector<T> newResourceLeakDetector(
                    Class<T> resource, int samplingInterval, long maxActive) {
                ResourceLeakDetector<T> detector = new ResourceLeakDetector<>(resource, samplingInterval) {
                    @Override
                    protected Object getInitialHint(String resourceType) {
                        ALLOCATED.set(true);
                        return resourceType;
                    }
                };
                detector.setLeakListener((type, records) -> LEAKS.add(type + records));
                return detector;
            }
        });
    }

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        if (!ALLOCATED.get()) {
            return; // Full collections take longer than most test classes that use no buffer.
        }
        // The leaks found by the first collection have been reported by the end of the second.
        collectGarbage();
        collectGarbage();
        ByteBufAllocator.DEFAULT.buffer(1).release();
        ALLOCATED.set(false);
        List<String> found = List.copyOf(LEAKS);
        LEAKS.clear();
        if (!found.isEmpty()) {
            throw new AssertionError("Detected " + found.size() + " buffer leaks; the first is " + found.getFirst());
        }
    }

    private static void collectGarbage() throws InterruptedException {
        ReferenceQueue<Object> collected = new ReferenceQueue<>();
        WeakReference<Object> garbage = new WeakReference<>(new Object(), collected);
        System.gc();
        if (!garbage.equals(collected.remove(TIMEOUT.toMillis()))) {
            throw new AssertionError("Garbage collection did not run within " + TIMEOUT);
        }
    }
}
