package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

interface OpinionRepository extends Repository<OpinionRow, OpinionRow.Key> {

    @Query("from OpinionRow opinion order by opinion.key.node, opinion.key.observer")
    List<OpinionRow> findAllOrdered();

    @Query("""
        from OpinionRow opinion
        where opinion.key.node in (select down.key.node from OpinionRow down where down.opinion = 'DOWN')
        order by opinion.key.node, opinion.key.observer\
        """)
    List<OpinionRow> findBySuspectNodes();

    @Query("from OpinionRow opinion where opinion.key.node = :node order by opinion.key.observer")
    List<OpinionRow> findByNode(String node);
}
