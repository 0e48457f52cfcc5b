package dev.holdfast.api;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param next the value to pass as {@code after} to get the next page; empty on the last page
 */
public record Page<T>(List<T> items, Optional<String> next) {

    public static final int DEFAULT_LIMIT = 100;

    public static final int MAX_LIMIT = 1000;

    public Page {
        items = List.copyOf(items);
    }
}
