package dev.holdfast.platform.secret;

import java.io.Serial;

/** The file to which a secret refers is unusable. The message gives the reason, and never the file's content. */
public final class SecretFileException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    SecretFileException(String message) {
        super(message);
    }
}
