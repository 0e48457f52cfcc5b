package dev.holdfast.platform.client;

import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the salted passwords of SCRAM logins, as RFC 5802 allows a client to. Deriving one is most of the cost of a login.
 * An agent logs in every few seconds, and a service replaces all of its connections when the store fails over. pgjdbc
 * 42.7 has no such cache, but uses the first security provider that has the algorithm. Thread-safe.
 */
public final class SaltedPasswordCache extends SecretKeyFactorySpi {

    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    /** A process has one password, and a second one during a rotation. */
    private static final int MAX_SIZE = 8;

    private static final Map<Input, byte[]> KEYS = new ConcurrentHashMap<>();

    private record Input(String password, String salt, int iterations, int bits) {}

    private final SecretKeyFactory standard;

    private SaltedPasswordCache(SecretKeyFactory standard) {
        this.standard = standard;
    }

    /** Further calls have no effect, and neither does this one on a JVM that accepts only signed providers. */
    public static void install() {
        Security.insertProviderAt(new CacheProvider(), 1);
    }

    /** Returns the number of cached keys. */
    public static int size() {
        return KEYS.size();
    }

    @Override
    protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
        if (!(spec instanceof PBEKeySpec given) || given.getSalt() == null) {
            return standard.generateSecret(spec);
        }
        Input input = new Input(
                new String(given.getPassword()),
                HexFormat.of().formatHex(given.getSalt()),
                given.getIterationCount(),
                given.getKeyLength());
        byte[] key = KEYS.get(input);
        if (key == null) {
            key = standard.generateSecret(spec).getEncoded();
            if (KEYS.size() >= MAX_SIZE) {
                KEYS.clear();
            }
            KEYS.put(input, key);
        }
        return new SecretKeySpec(key, ALGORITHM);
    }

    @Override
    protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type) throws InvalidKeySpecException {
        return standard.getKeySpec(key, type);
    }

    @Override
    protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
        return standard.translateKey(key);
    }

    private static final class CacheProvider extends Provider {

        private static final long serialVersionUID = 1;

        private CacheProvider() {
            super("SaltedPasswordCache", "1", "Caches the results of " + ALGORITHM);
            putService(
                    new Service(this, "SecretKeyFactory", ALGORITHM, SaltedPasswordCache.class.getName(), null, null) {
                        @Override
                        public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                            try {
                                return new SaltedPasswordCache(SecretKeyFactory.getInstance(ALGORITHM, "SunJCE"));
                            } catch (NoSuchProviderException e) {
                                throw new NoSuchAlgorithmException(e); // The JVM then tries the next provider.
                            }
                        }
                    });
        }
    }
}
