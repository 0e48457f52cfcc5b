package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

interface ResourceRepository extends Repository<ResourceRow, ResourceRow.Key> {

    @Query("select r from ResourceRow r where r.id.kind = :kind and r.id.name >= :lower and r.id.name < :upper")
    List<ResourceRow> findRange(String kind, String lower, String upper, Sort sort, Limit limit);

    /** Clears the persistence context, because the database also deletes the resources that this one owns. */
    @Modifying(clearAutomatically = true)
    @Query("delete from ResourceRow r where r.id.kind = :kind and r.id.name = :name")
    void deleteByKey(String kind, String name);
}
