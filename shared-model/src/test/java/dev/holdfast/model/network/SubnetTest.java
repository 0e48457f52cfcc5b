package dev.holdfast.model.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3,       32,  0a010203",
        "10.1.2.3/0,     0,   00000000",
        "10.1.255.3/20,  20,  0a01f000",
        "10.1.2.3/24,    24,  0a010200",
        "fd00:1:2::9/33, 33,  fd000001000000000000000000000000",
        "::1,            128, 00000000000000000000000000000001"
    })
    void computesPrefixAndLength(String text, int length, String prefix) {
        Subnet subnet = new Subnet(text);
        assertThat(subnet.prefixLength()).isEqualTo(length);
        assertThat(HexFormat.of().formatHex(subnet.prefixBytes())).isEqualTo(prefix);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "/8", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/", "10.0.0.0/8/8", "eu.example/8", "fd00::/129"
            })
    void rejectsInvalidNotation(String text) {
        assertThatThrownBy(() -> new Subnet(text)).hasMessageContaining("10.1.0.0/16");
    }

    @Test
    void serializesAsJsonMapKey() {
        RegionPreference preference = new RegionPreference(
                RegionPolicy.GEOGRAPHIC, List.of(), Map.of(new Subnet("10.0.0.0/8"), new RegionId("eu")));
        String text = HoldfastJson.jsonMapper().writeValueAsString(preference);
        assertThat(text).contains("{\"10.0.0.0/8\":\"eu\"}");
        assertThat(HoldfastJson.jsonMapper().readValue(text, RegionPreference.class))
                .isEqualTo(preference);
    }
}
