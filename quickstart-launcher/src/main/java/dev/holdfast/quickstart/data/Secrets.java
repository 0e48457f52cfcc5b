package dev.holdfast.quickstart.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The tokens and passwords of one quickstart. Each is generated once and stored in an owner-only file. */
public final class Secrets {

    /** Names of the user tokens. Each has the scope of the same name. */
    public static final String ADMIN = "admin";

    public static final String OPERATE = "operate";
    public static final String READ = "read";

    /** Names of the other secrets. */
    public static final String RESTART_HOOK = "restart-hook";

    public static final String POSTGRES_SUPERUSER = "postgres-superuser";
    public static final String POSTGRES_HOLDFAST = "postgres-holdfast";

    public static final String STORE_ENCRYPTION_KEY = "store-encryption-key";

    /** The password of the agents' superuser in the sample database. */
    public static final String DATABASE = "database";

    /** The password of the ordinary role in the sample database, which the user and the ledger get. */
    public static final String DATABASE_APPLICATION = "database-app";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Path file;
    private final Supplier<String> random;
    private final Map<String, String> values;

    private Secrets(Path file, Supplier<String> random, Map<String, String> values) {
        this.file = file;
        this.random = random;
        this.values = values;
    }

    /**
     * Loads the secrets from the file, if it exists.
     *
     * @param random generates a secret of letters, digits, hyphens and underscores
     * @throws IOException if the file exists but cannot be read
     */
    public static Secrets open(Path file, Supplier<String> random) throws IOException {
        Map<String, String> values = Files.exists(file)
                ? JSON.readValue(Files.readString(file), new TypeReference<LinkedHashMap<String, String>>() {})
                : new LinkedHashMap<>();
        return new Secrets(file, random, values);
    }

    /**
     * Returns the named secret, which stays the same across calls and restarts.
     *
     * @throws IOException if the secret is new and the file cannot be written
     */
    public synchronized String get(String name) throws IOException {
        if (!values.containsKey(name)) {
            values.put(name, random.get());
            OwnerOnlyFile.write(
                    file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(values) + System.lineSeparator());
        }
        return values.get(name);
    }

    /**
     * Returns the secret's SHA-256 in hexadecimal, the form in which services are configured with tokens.
     *
     * @throws IOException if the secret is new and the file cannot be written
     */
    public String hash(String name) throws IOException {
        return DigestUtils.sha256Hex(get(name));
    }

    /**
     * Returns the hash of the token that a control service derives from the named secret for {@code scope}.
     *
     * @param scope followed by a slash and the ID of a cluster or host, if the token is for an agent
     * @throws IOException if the secret is new and the file cannot be written
     */
    public String derivedHash(String name, String scope) throws IOException {
        return DigestUtils.sha256Hex(DigestUtils.sha256Hex(scope + ":" + get(name)));
    }
}
