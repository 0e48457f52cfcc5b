package dev.holdfast.benchmarks.soak;

/**
 * The resource usage of a process at one point in time. Memory is in bytes.
 *
 * @param heap the used heap after a full GC
 * @param resident the resident set size, which includes off-heap buffers
 * @param threads the number of Java threads
 * @param files the number of open file descriptors, including sockets
 * @param connections the number of open sockets, including listening ones
 */
record ResourceUsage(long heap, long resident, long threads, long files, long connections) {

    static final long MEBIBYTE = 1 << 20;

    /** One measured resource and its tolerance for noise. */
    enum Resource {
        HEAP("MiB", 4 * MEBIBYTE),
        RESIDENT("MiB", 16 * MEBIBYTE),
        THREADS("", 3),
        FILES("", 20),
        CONNECTIONS("", 20);

        private final String unit;
        private final long tolerance;

        Resource(String unit, long tolerance) {
            this.unit = unit;
            this.tolerance = tolerance;
        }

        long of(ResourceUsage usage) {
            return switch (this) {
                case HEAP -> usage.heap;
                case RESIDENT -> usage.resident;
                case THREADS -> usage.threads;
                case FILES -> usage.files;
                case CONNECTIONS -> usage.connections;
            };
        }

        long tolerance() {
            return tolerance;
        }

        /** Formats a value in the display unit. */
        String format(long amount) {
            return unit.isEmpty() ? Long.toString(amount) : Math.round((double) amount / MEBIBYTE) + " " + unit;
        }
    }
}
