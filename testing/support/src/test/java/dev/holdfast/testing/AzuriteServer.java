package dev.holdfast.testing;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Azurite, the emulator of Azure Blob Storage, with one container on a loopback port. */
public final class AzuriteServer implements AutoCloseable {

    public static final String ACCOUNT_KEY = "dGhlIGtleSBvZiBhIHRlc3QgYWNjb3VudA==";

    private static final String ACCOUNT = "test";
    private static final String CONTAINER = "backups";

    private final Process process;
    private final String endpoint;
    private final String certificate;

    private AzuriteServer(Process process, String endpoint, String certificate) {
        this.process = process;
        this.endpoint = endpoint;
        this.certificate = certificate;
    }

    /** Starts the server with its files in the directory, and waits until the container exists. */
    public static AzuriteServer start(Path directory) throws IOException, InterruptedException {
        Path azurite = OptionalTools.require(
                OptionalTools.onPath("azurite-blob").findFirst(), "Azurite; run npm install -g azurite");
        String certificate = S3Server.createCertificate(directory, "localhost");
        int port = FreePort.find();
        ProcessBuilder builder = new ProcessBuilder(
                        azurite.toString(),
                        "--blobHost=127.0.0.1",
                        "--blobPort=" + port,
                        "--cert=certificate.pem",
                        "--key=key.pem",
                        "--disableTelemetry")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("azurite.log").toFile());
        builder.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + ACCOUNT_KEY);
        AzuriteServer server = new AzuriteServer(builder.start(), "https://127.0.0.1:" + port, certificate);
        try {
            S3Server.run(
                    directory,
                    "curl -fsS --retry 100 --retry-delay 1 --retry-connrefused --cacert certificate.pem -X PUT"
                            + " %s/%s/%s?restype=container&%s"
                                    .formatted(server.endpoint, ACCOUNT, CONTAINER, sasToken()));
            return server;
        } catch (IOException e) {
            server.close();
            throw new IOException(Files.readString(directory.resolve("azurite.log")), e);
        }
    }

    /** Returns a signature for the account. See https://learn.microsoft.com/rest/api/storageservices/create-account-sas. */
    public static String sasToken() {
        String signed = String.join("\n", ACCOUNT, "rwdlac", "b", "sco", "", "2100-01-01", "", "", "2019-12-12", "");
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(ACCOUNT_KEY), "HmacSHA256"));
            String signature = Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
            return "sv=2019-12-12&ss=b&srt=sco&sp=rwdlac&se=2100-01-01&sig="
                    + URLEncoder.encode(signature, StandardCharsets.UTF_8);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the {@code azure} field of a repository declaration, with the credential in the named field. */
    public Map<String, Object> declaration(String field, String credential) {
        return Map.of(
                "endpoint",
                endpoint,
                "account",
                ACCOUNT,
                "container",
                CONTAINER,
                "path",
                "/",
                "pathStyle",
                true,
                "caCertificate",
                certificate,
                field,
                credential);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
