package dev.holdfast.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.platform.client.SaltedPasswordCache;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;
import org.postgresql.shaded.com.ongres.scram.common.ScramFunctions;
import org.postgresql.shaded.com.ongres.scram.common.ScramMechanism;
import org.postgresql.shaded.com.ongres.scram.common.StringPreparation;

class SaltedPasswordCacheTest {

    @Test
    void givesTheDriverTheKeysOfTheStandardProvider() throws Exception {
        SaltedPasswordCache.install();
        SecretKeyFactory standard = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256", "SunJCE");

        for (String password : List.of("one", "two", "three")) {
            for (String salt : List.of("a", "b")) {
                for (int iterations : List.of(1, 2, 1)) {
                    byte[] bytes = salt.getBytes(StandardCharsets.US_ASCII);
                    byte[] key = ScramFunctions.saltedPassword(
                            ScramMechanism.SCRAM_SHA_256,
                            StringPreparation.POSTGRESQL_PREPARATION,
                            password.toCharArray(),
                            bytes,
                            iterations);

                    assertThat(key)
                            .isEqualTo(standard.generateSecret(
                                            new PBEKeySpec(password.toCharArray(), bytes, iterations, 256))
                                    .getEncoded());
                    assertThat(SaltedPasswordCache.size()).isBetween(1, 8);
                }
            }
        }
    }
}
