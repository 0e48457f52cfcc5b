package dev.holdfast.platform.store;

/**
 * Selects a range of resources of one type by key.
 *
 * @param from the lowest encoded key, inclusive
 * @param to the highest encoded key, exclusive
 * @param descending whether the highest key is returned first
 * @param limit the maximum number of results; at least 1
 */
public record ResourceQuery(String from, String to, boolean descending, int limit) {

    /** All resources, in ascending order. */
    public static final ResourceQuery ALL = new ResourceQuery("", "~", false, Integer.MAX_VALUE);

    /** Selects the resources whose key has these leading parts and at least one more, in ascending order. */
    public static ResourceQuery withPrefix(Object... parts) {
        String prefix = ResourceKey.of(parts);
        return new ResourceQuery(
                prefix + ResourceKey.SEPARATOR, prefix + (char) (ResourceKey.SEPARATOR + 1), false, Integer.MAX_VALUE);
    }

    /** Narrows the range to the {@code count} highest keys that are below {@code key}, in descending order. */
    public ResourceQuery lastBefore(int count, Object... key) {
        String before = ResourceKey.of(key);
        return new ResourceQuery(from, before.compareTo(to) < 0 ? before : to, true, count);
    }
}
