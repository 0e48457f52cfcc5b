package dev.holdfast.model.postgres;

/**
 * The timeline and flush LSN of a node.
 *
 * @param timeline PostgreSQL timeline ID
 * @param flushed last LSN flushed to disk
 */
public record WalPosition(int timeline, Lsn flushed) {

    @Override
    public String toString() {
        return flushed + " on timeline " + timeline;
    }
}
