package dev.holdfast.benchmarks.soak;

import java.util.Locale;

/** A measured resource and its tolerance for noise. Memory and storage are in bytes. */
enum Resource {
    /** The used heap after a full GC. */
    HEAP(4, true),
    /** The resident set size, which includes off-heap buffers. */
    RESIDENT(16, true),
    /** The number of platform threads other than carriers. Virtual threads count toward the heap. */
    THREADS(3, false),
    /** The number of open file descriptors, including sockets. */
    FILES(20, false),
    /** The number of open sockets, including listening ones. */
    CONNECTIONS(20, false),
    /** The number of rows of a table, or of a kind of resource, in the store. */
    ROWS(5, false),
    /** The size of the store's database, with its indexes and dead rows. */
    DATABASE(1, true),
    /** The size of the files in a directory. It changes by whole WAL segments of 16 MiB. */
    DISK(32, true);

    static final long MEBIBYTE = 1 << 20;

    private final long tolerance;
    private final boolean inBytes;

    Resource(long tolerance, boolean inMebibytes) {
        this.tolerance = inMebibytes ? tolerance * MEBIBYTE : tolerance;
        this.inBytes = inMebibytes;
    }

    long tolerance() {
        return tolerance;
    }

    /** Formats a value in the display unit. */
    String format(long amount) {
        return inBytes ? String.format(Locale.ROOT, "%.1f MiB", (double) amount / MEBIBYTE) : Long.toString(amount);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
