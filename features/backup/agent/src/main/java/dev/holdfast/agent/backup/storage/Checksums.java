package dev.holdfast.agent.backup.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes file checksums in constant memory. */
final class Checksums {

    private Checksums() {}

    /** Returns the digest as hexadecimal digits. */
    static String of(Path file, String algorithm) throws IOException {
        return copy(file, OutputStream.nullOutputStream(), algorithm);
    }

    /** Copies the file, and returns the digest of what was read. */
    static String copy(Path file, OutputStream target, String algorithm) throws IOException {
        try (DigestInputStream input = new DigestInputStream(
                Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS), MessageDigest.getInstance(algorithm))) {
            input.transferTo(target);
            return HexFormat.of().formatHex(input.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime provides " + algorithm, e);
        }
    }
}
