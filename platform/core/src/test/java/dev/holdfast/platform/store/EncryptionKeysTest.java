package dev.holdfast.platform.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptionKeysTest {

    private static final String FINGERPRINT = "3eb1bd439947eb76";

    /** Computed with OpenSSL. Stored values must stay readable, so do not edit it. */
    private static final String CIPHERTEXT =
            "aes256gcm:" + FINGERPRINT + ":AAECAwQFBgcICQoLuojCfKzTInaVfZ1db2rxXZZStwYN";

    private final EncryptionKeys keys = new EncryptionKeys(List.of("0123456789abcdef0123456789abcdef\n"));

    @Test
    void decryptsThePinnedFormat() {
        assertThat(keys.fingerprints()).containsExactly(FINGERPRINT);
        assertThat(keys.decrypt(CIPHERTEXT)).asString(UTF_8).isEqualTo("hello");
    }

    @Test
    void usesANewNonceForEachValue() {
        byte[] value = "hello".getBytes(UTF_8);
        String ciphertext = keys.encrypt(FINGERPRINT, value);

        assertThat(keys.decrypt(ciphertext)).isEqualTo(value);
        assertThat(keys.encrypt(FINGERPRINT, value)).isNotEqualTo(ciphertext);
    }

    @Test
    void rejectsEveryTruncationAndDamagedCharacter() {
        for (int index = 0; index < CIPHERTEXT.length(); index++) {
            String truncated = CIPHERTEXT.substring(0, index);
            String damaged =
                    truncated + (CIPHERTEXT.charAt(index) == 'A' ? 'B' : 'A') + CIPHERTEXT.substring(index + 1);
            assertThatThrownBy(() -> keys.decrypt(truncated)).isInstanceOf(DecryptionException.class);
            assertThatThrownBy(() -> keys.decrypt(damaged)).isInstanceOf(DecryptionException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "${A_PLACEHOLDER_THAT_WAS_NOT_RESOLVED}"})
    void rejectsAnInvalidKeyWithoutPrintingIt(String key) {
        assertThatThrownBy(() -> new EncryptionKeys(List.of(key)))
                .hasMessageContaining("holdfast.store.encryption-keys[0]")
                .hasMessageNotContaining(key);
    }
}
