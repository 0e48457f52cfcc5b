package dev.holdfast.platform.postgres;

import java.util.Optional;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.data.repository.Repository;

/**
 * Reads and writes single rows, each in one statement.
 *
 * <p>A statement that bypasses {@link #saveAndFlush} or cascades to other tables leaves loaded rows outdated. Declare
 * it with {@code @Modifying(clearAutomatically = true)}.
 */
@NoRepositoryBean
interface RowRepository<R, K> extends Repository<R, K> {

    /** Uses a query, because {@code EntityManager.find} in Hibernate 7.4.13 returns null if the session ends. */
    @Query("select e from #{#entityName} e where id(e) = :id")
    Optional<R> findById(K id);

    /** Inserts the row, or updates it in one statement if this transaction has read it. */
    <S extends R> S saveAndFlush(S row);
}
