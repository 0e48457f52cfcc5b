package dev.holdfast.gateway.routing.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.secret.Secret;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;

/**
 * Encrypts the secrets in a snapshot with AES-256-GCM, under a key that is derived from the gateway's token. A secret
 * that cannot be encrypted or decrypted becomes the mask, with which its route forwards no request.
 */
final class SnapshotCipher {

    private static final int KEY_BYTES = 32;
    private static final HexFormat HEX = HexFormat.of();

    private final Optional<String> token;
    private final Optional<BytesEncryptor> encryptor;

    SnapshotCipher(Optional<String> token) {
        this.token = token;
        // The prefix separates the key from the token's hash, which every control service knows.
        this.encryptor = token.map(value -> HEX.parseHex(Digest.of("gateway-snapshot:" + value, KEY_BYTES)))
                .map(key -> AesGcmBytesEncryptor.withSecretKey(new SecretKeySpec(key, "AES"))
                        .build());
    }

    boolean uses(Optional<String> current) {
        return token.equals(current);
    }

    /** Returns the ciphertext of a value, in hexadecimal. A reference is returned as it is. */
    String encrypt(Secret secret) {
        return secret.inlineValue()
                .flatMap(value -> encryptor.map(aes -> HEX.formatHex(aes.encrypt(value.getBytes(UTF_8)))))
                .orElseGet(secret::toString);
    }

    /** Reverses {@link #encrypt}. */
    Secret decrypt(Secret stored) {
        if (stored.inlineValue().isEmpty()) {
            return stored;
        }
        try {
            return encryptor
                    .map(aes -> Secret.of(new String(aes.decrypt(HEX.parseHex(stored.reveal())), UTF_8)))
                    .orElse(Secret.MASK);
        } catch (IllegalArgumentException | IllegalStateException _) {
            // The token has changed, or the file is damaged. The caller reports the mask.
            return Secret.MASK;
        }
    }
}
