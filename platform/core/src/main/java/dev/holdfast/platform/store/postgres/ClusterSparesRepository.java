package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.repository.Repository;

interface ClusterSparesRepository extends Repository<ClusterSparesRow, String> {

    List<ClusterSparesRow> findAllByOrderByCluster();
}
