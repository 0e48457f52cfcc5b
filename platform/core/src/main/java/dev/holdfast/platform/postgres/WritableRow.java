package dev.holdfast.platform.postgres;

import org.springframework.data.domain.Persistable;

/**
 * A row that knows whether it is new. IDs are assigned, so Spring Data would otherwise query for every row that it
 * inserts, while the revision lock is held.
 *
 * @param <K> the primary key
 */
abstract class WritableRow<K> implements Persistable<K> {

    private final boolean isNew;

    /** For rows that Hibernate loads. */
    WritableRow() {
        this(false);
    }

    WritableRow(boolean isNew) {
        this.isNew = isNew;
    }

    @Override
    public boolean isNew() {
        return isNew;
    }
}
