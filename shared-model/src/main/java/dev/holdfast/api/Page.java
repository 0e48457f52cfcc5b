package dev.holdfast.api;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param items items on this page
 * @param next cursor to send as {@code after} for the next page. Absent on the last page.
 */
public record Page<T>(List<T> items, Optional<String> next) {

    public static final int DEFAULT_LIMIT = 100;

    public static final int MAX_LIMIT = 1000;

    public Page {
        items = List.copyOf(items);
    }
}
