package dev.holdfast.failover.publication.decision;

/**
 * The version of a published cluster state. It is stored with the published endpoints, so that an older state never
 * replaces a newer one.
 *
 * @param epoch the cluster's epoch
 * @param revision the store revision
 */
public record PublishedVersion(long epoch, long revision) implements Comparable<PublishedVersion> {

    /** Compares by epoch, then by revision. */
    @Override
    public int compareTo(PublishedVersion other) {
        return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(revision, other.revision);
    }

    public boolean isNewerThan(PublishedVersion other) {
        return compareTo(other) > 0;
    }

    @Override
    public String toString() {
        return "epoch " + epoch + ", revision " + revision;
    }
}
