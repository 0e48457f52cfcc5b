package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.repository.Repository;

interface ClusterRepository extends Repository<ClusterRow, String> {

    List<ClusterRow> findAllByOrderById();
}
