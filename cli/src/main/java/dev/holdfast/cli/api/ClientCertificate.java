package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** Reads the certificate with which the command identifies itself to a service. */
public final class ClientCertificate {

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");

    private static final int DER_INTEGER = 0x02;
    private static final int DER_OCTET_STRING = 0x04;
    private static final int DER_SEQUENCE = 0x30;

    private ClientCertificate() {}

    /**
     * Reads a certificate chain and its unencrypted key, both in PEM format.
     *
     * @throws CommandException if a file is unreadable or malformed
     */
    public static KeyManager[] read(Path certificateFile, Path keyFile) {
        try (InputStream pem = Files.newInputStream(certificateFile)) {
            Certificate[] chain = CertificateFactory.getInstance("X.509")
                    .generateCertificates(pem)
                    .toArray(Certificate[]::new);
            if (chain.length == 0) {
                throw new CertificateException("the file is empty");
            }
            char[] password = {};
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setKeyEntry("client", parseKey(Files.readString(keyFile), chain[0].getPublicKey()), password, chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            return keys.getKeyManagers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--client-cert and --client-key must be readable PEM files with a certificate and its unencrypted"
                            + " key (got " + certificateFile + ", " + keyFile + ")",
                    e);
        }
    }

    /** Helm and cert-manager write PKCS #1 and SEC 1 keys. The JDK reads them only inside PKCS #8 (RFC 5958). */
    static PrivateKey parseKey(String pem, PublicKey publicKey) throws GeneralSecurityException {
        Matcher block = PRIVATE_KEY.matcher(pem);
        if (!block.find()) {
            throw new InvalidKeySpecException("no unencrypted private key");
        }
        byte[] key = Base64.getMimeDecoder().decode(block.group(2));
        byte[] pkcs8 = block.group(1) == null
                ? key
                : der(DER_SEQUENCE, der(DER_INTEGER, new byte[1]), algorithmOf(publicKey), der(DER_OCTET_STRING, key));
        return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    /** Returns the first element of the SubjectPublicKeyInfo (RFC 5280). For RSA and named curves, it is short. */
    private static byte[] algorithmOf(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = info[1] < 0 ? 2 + (info[1] & 0x7f) : 2;
        return Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        Arrays.stream(parts).forEach(value::writeBytes);
        return value.toByteArray();
    }
}
