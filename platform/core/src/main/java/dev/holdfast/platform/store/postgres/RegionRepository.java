package dev.holdfast.platform.store.postgres;

import java.util.List;
import org.springframework.data.repository.Repository;

interface RegionRepository extends Repository<RegionRow, String> {

    List<RegionRow> findAllByOrderById();
}
