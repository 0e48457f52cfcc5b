package dev.holdfast.region.request;

import dev.holdfast.api.Page;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Paginates lists that are sorted by ID. */
public final class Pagination {

    private Pagination() {}

    /** Returns the first {@code limit} items whose ID is greater than {@code after}. */
    public static <T> Page<T> page(List<T> items, Function<? super T, String> id, Optional<String> after, int limit) {
        List<T> rest = items.stream()
                .filter(item -> after.isEmpty() || id.apply(item).compareTo(after.get()) > 0)
                .limit(limit + 1L)
                .toList();
        return Page.of(rest, limit, id);
    }

    /** Converts the items of a page. */
    public static <T, V> Page<V> map(Page<T> page, Function<T, V> toView) {
        return new Page<>(page.items().stream().map(toView).toList(), page.next());
    }
}
