package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.repository.Repository;

interface ClusterTrafficRepository extends Repository<ClusterTrafficRow, String> {

    List<ClusterTrafficRow> findAllByOrderByCluster();
}
