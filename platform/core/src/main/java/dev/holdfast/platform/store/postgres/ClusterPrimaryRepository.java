package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.repository.Repository;

interface ClusterPrimaryRepository extends Repository<ClusterPrimaryRow, String> {

    List<ClusterPrimaryRow> findAllByOrderByCluster();
}
