package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

interface NodeRepository extends Repository<NodeRow, String> {

    List<NodeRow> findAllByOrderById();

    List<NodeRow> findByClusterOrderById(String cluster);

    /** An array is a single bind parameter, regardless of the number of IDs. */
    @Query(nativeQuery = true, value = "SELECT * FROM node WHERE id = ANY(:ids) ORDER BY id")
    List<NodeRow> findByIds(String[] ids);
}
