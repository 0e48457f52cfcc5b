package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ColumnCodecTest {

    @Test
    void ignoresUnknownFieldsWrittenByNewerVersion() {
        PrimaryRecord record = PrimaryRecord.initial(new NodeId("a"), 1, SyncQuorum.NONE, Instant.EPOCH);
        ObjectNode newer = (ObjectNode) HoldfastJson.jsonMapper().readTree(ColumnCodec.write(record));
        newer.put("newer", 1);
        ((ObjectNode) newer.get("primaryState")).putObject("newer").put("nested", true);

        assertThat(ColumnCodec.read(newer.toString(), PrimaryRecord.class)).isEqualTo(record);
    }
}
