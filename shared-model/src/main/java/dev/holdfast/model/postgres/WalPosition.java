package dev.holdfast.model.postgres;

/** The timeline and flush LSN of a node. */
public record WalPosition(int timeline, Lsn flushed) {

    @Override
    public String toString() {
        return flushed + " on timeline " + timeline;
    }
}
