package dev.holdfast.quickstart.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** Computes checksums of files. */
public final class Digest {

    private Digest() {}

    /** Returns a hexadecimal checksum of a jar's entries. Reads only the central directory, so it is fast. */
    public static String ofEntries(Path file) throws IOException {
        CRC32 contents = new CRC32();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            jar.stream()
                    .forEach(entry ->
                            contents.update((entry.getName() + entry.getCrc() + entry.getSize()).getBytes(UTF_8)));
        }
        return Long.toHexString(contents.getValue());
    }

    /** Returns the SHA-256 of the file, in hexadecimal. */
    public static String of(Path file) throws IOException {
        return sha256(Files.readAllBytes(file));
    }

    static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
