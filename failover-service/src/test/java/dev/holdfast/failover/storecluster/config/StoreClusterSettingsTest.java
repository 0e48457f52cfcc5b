package dev.holdfast.failover.storecluster.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class StoreClusterSettingsTest {

    /** Binds three valid nodes and these settings, whose names are relative to the prefix. */
    static StoreClusterSettings bind(Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>();
        for (int index = 0; index < 3; index++) {
            settings.put("nodes[" + index + "].id", "store-" + index);
            settings.put("nodes[" + index + "].address", "store-" + index + ":5432");
            settings.put("nodes[" + index + "].agent", "store-" + index + ":9401");
        }
        settings.put("etcd.endpoints", "http://etcd:2379");
        settings.putAll(overrides);
        return new Binder(new MapConfigurationPropertySource(settings)).bindOrCreate("", StoreClusterSettings.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes[3].id           | store-3           | nodes must list 3 nodes (got 4)
            nodes[1].id           | store-0           | nodes[].id must differ
            nodes[1].address      | store-0:5432      | nodes[].address must differ
            nodes[1].agent        | store-1           | nodes[].agent: an address must be host:port
            kubernetes.config-map | record            | exactly one of etcd.endpoints and kubernetes.config-map
            etcd.endpoints        | ''                | exactly one of etcd.endpoints and kubernetes.config-map
            etcd.endpoints        | https://etcd:2379 | https://HOST:PORT if etcd.ssl-bundle is set
            etcd.username         | holdfast          | username and password must be set together
            """)
    void namesTheInvalidSetting(String name, String value, String message) {
        assertThatThrownBy(() -> bind(Map.of(name, value)).addresses()).hasStackTraceContaining(message);
    }
}
