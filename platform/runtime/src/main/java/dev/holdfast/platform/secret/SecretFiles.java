package dev.holdfast.platform.secret;

import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Returns the values of secrets. A reference is read from the configured directory on each call, which blocks, so a
 * replaced file takes effect with its next use. Thread-safe.
 */
public final class SecretFiles {

    /** Rejects every reference. */
    public static final SecretFiles NONE = new SecretFiles(Optional.empty());

    private static final String SETTING = "holdfast.secret-files.directory";
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}(/\\w[\\w.-]{0,252}){0,3}");
    private static final Pattern HEADER_VALUE = Pattern.compile("[\\x20-\\x7e]*");
    private static final int MAX_BYTES = 64 * 1024;

    private final Optional<Path> directory;

    public SecretFiles(Optional<Path> directory) {
        this.directory = directory;
    }

    /**
     * Returns the value, or the content of the file without trailing line breaks.
     *
     * @throws SecretFileException if the file is unreadable, empty or outside the directory
     * @throws IllegalStateException if the secret is the mask
     */
    public String reveal(Secret secret) {
        return secret.file().map(this::read).orElseGet(secret::reveal);
    }

    /**
     * Returns the value for an HTTP header. HTTP clients would quote an invalid value in their error.
     *
     * @throws SecretFileException also if the file is not one line of printable ASCII
     */
    public String revealHeader(Secret secret) {
        String value = reveal(secret);
        if (secret.file().isPresent() && !HEADER_VALUE.matcher(value).matches()) {
            throw unusable(secret.file().get(), "a header value must be one line of printable ASCII");
        }
        return value;
    }

    /**
     * Returns the document with each reference replaced by its value.
     *
     * @throws SecretFileException if a file is unusable
     */
    public <T> T resolve(T document) {
        return SecretFields.map(document, secret -> Secret.of(reveal(secret)));
    }

    /**
     * Reports the path and the error of each new reference that is unusable. Stored references are not checked, so that a
     * missing file cannot block an unrelated change.
     */
    public void checkReferences(Object declared, Optional<?> stored, BiConsumer<String, String> errors) {
        for (SecretFields.Field field : SecretFields.of(declared, stored)) {
            try {
                if (!field.stored().equals(Optional.of(field.secret()))) {
                    field.secret().file().ifPresent(this::read);
                }
            } catch (SecretFileException e) {
                errors.accept(field.path(), String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns whether both are known to have the same value. */
    public boolean haveSameValue(Secret first, Secret second) {
        try {
            return first.equals(second)
                    || (!first.isMask() && !second.isMask() && reveal(first).equals(reveal(second)));
        } catch (SecretFileException _) {
            return false;
        }
    }

    private String read(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new SecretFileException(Secret.FILE_PREFIX + " must be followed by a relative path of letters, digits"
                    + " and any of _.- in which no name starts with a dot, such as " + Secret.FILE_PREFIX
                    + "shop/token");
        }
        try {
            Path root = directory
                    .orElseThrow(() -> unusable(name, SETTING + " is not set"))
                    .toRealPath();
            // Kubernetes mounts the keys of a Secret as symbolic links within the directory.
            Path file = root.resolve(name).toRealPath();
            if (!file.startsWith(root) || !Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                throw unusable(name, "it must be a regular file of at most 64 KiB within " + SETTING);
            }
            String value = Files.readString(file).replaceFirst("(?<![\\r\\n])[\\r\\n]+\\z", "");
            if (value.isBlank()
                    || value.indexOf(0) >= 0
                    || Secret.of(value).inlineValue().isEmpty()) {
                throw unusable(name, "it must contain text other than *** or a reference");
            }
            return value;
        } catch (IOException e) {
            throw unusable(name, e.getClass().getSimpleName() + " in " + directory.orElseThrow());
        }
    }

    private static SecretFileException unusable(String name, String reason) {
        return new SecretFileException("cannot use " + Secret.FILE_PREFIX + name + ": " + reason);
    }
}
