package dev.holdfast.platform.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.platform.authentication.TokenDirectory;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * Encrypts values with AES-256-GCM (NIST SP 800-38D) under the configured keys. Thread-safe.
 *
 * <p>A ciphertext is {@code aes256gcm:FINGERPRINT:BASE64}, where the last part is a random 96-bit nonce, the encrypted
 * value and a 128-bit tag. A fingerprint is the first 16 hexadecimal digits of the SHA-256 of a configured key. The AES
 * key is derived from the configured key with HKDF-SHA256 (RFC 5869).
 */
public final class EncryptionKeys {

    public static final String SETTING = "holdfast.store.encryption-keys";

    /** The start of every ciphertext. */
    public static final String PREFIX = "aes256gcm:";

    public static final EncryptionKeys NONE = new EncryptionKeys(List.of());

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/=_-]{32,}");
    private static final int FINGERPRINT_LENGTH = 16;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, SecretKey> keys = new LinkedHashMap<>();

    /**
     * Derives the keys. Surrounding whitespace is ignored.
     *
     * @throws IllegalArgumentException if a key is too short or contains other characters than those of Base64
     */
    public EncryptionKeys(List<String> configured) {
        for (int i = 0; i < configured.size(); i++) {
            String key = configured.get(i).strip();
            if (!KEY.matcher(key).matches()) {
                throw new IllegalArgumentException(SETTING + "[" + i + "] must be at least 32 hexadecimal or Base64"
                        + " characters; generate a key with openssl rand -hex 32");
            }
            keys.put(TokenDirectory.sha256(key).substring(0, FINGERPRINT_LENGTH), derive(key));
        }
    }

    /** Returns the fingerprints in the configured order; empty if encryption is not configured. */
    public List<String> fingerprints() {
        return List.copyOf(keys.keySet());
    }

    /**
     * Returns the ciphertext, which is ASCII and needs no escaping in JSON.
     *
     * @throws DecryptionException if no key has this fingerprint
     */
    public String encrypt(String fingerprint, byte[] value) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] encrypted =
                    newCipher(Cipher.ENCRYPT_MODE, fingerprint, nonce).doFinal(value);
            ByteBuffer payload = ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted);
            return PREFIX + fingerprint + ":" + Base64.getEncoder().encodeToString(payload.array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot encrypt with AES-256-GCM", e);
        }
    }

    /**
     * Returns the value of a ciphertext.
     *
     * @throws DecryptionException if its key is not configured or it is damaged
     */
    public byte[] decrypt(String ciphertext) {
        int end = PREFIX.length() + FINGERPRINT_LENGTH;
        if (!ciphertext.startsWith(PREFIX) || !ciphertext.startsWith(":", end)) {
            throw new DecryptionException("an encrypted value is damaged: it does not name its key");
        }
        String fingerprint = ciphertext.substring(PREFIX.length(), end);
        try {
            byte[] payload = Base64.getDecoder().decode(ciphertext.substring(end + 1));
            return newCipher(Cipher.DECRYPT_MODE, fingerprint, payload)
                    .doFinal(payload, NONCE_BYTES, payload.length - NONCE_BYTES);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new DecryptionException("a value that is encrypted with key " + fingerprint + " is damaged", e);
        }
    }

    /**
     * Checks that a key is configured.
     *
     * @throws DecryptionException if no key has this fingerprint
     */
    public void require(String fingerprint) {
        if (!keys.containsKey(fingerprint)) {
            throw new DecryptionException(
                    "%s must contain the key with fingerprint %s (got %s); add that key and restart the service"
                            .formatted(SETTING, fingerprint, keys.isEmpty() ? "no keys" : keys.keySet()));
        }
    }

    /** Creates a cipher whose nonce is the start of {@code nonce}. */
    private Cipher newCipher(int mode, String fingerprint, byte[] nonce) throws GeneralSecurityException {
        require(fingerprint);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, keys.get(fingerprint), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        return cipher;
    }

    private static SecretKey derive(String key) {
        HKDFParameterSpec parameters = HKDFParameterSpec.ofExtract()
                .addIKM(key.getBytes(UTF_8))
                .thenExpand("holdfast store encryption".getBytes(UTF_8), KEY_BYTES);
        try {
            return KDF.getInstance("HKDF-SHA256").deriveKey("AES", parameters);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot derive keys with HKDF-SHA256", e);
        }
    }
}
