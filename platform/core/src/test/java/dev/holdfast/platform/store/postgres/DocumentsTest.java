package dev.holdfast.platform.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class DocumentsTest {

    @Test
    void readsWhatANewerServiceHasStoredWithoutWhatIsUnknownHere() {
        PrimaryRecord record = PrimaryRecord.initial(new NodeId("a"), 1, Synchronous.NONE, Instant.EPOCH);
        ObjectNode newer = (ObjectNode) HoldfastJson.jsonMapper().readTree(Documents.write(record));
        newer.put("newer", 1);
        ((ObjectNode) newer.get("reign")).putObject("newer").put("nested", true);

        assertThat(Documents.read(newer.toString(), PrimaryRecord.class)).isEqualTo(record);
    }
}
