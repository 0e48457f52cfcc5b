package dev.holdfast.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** SeaweedFS with one bucket, on a loopback port with a self-signed certificate. */
public final class S3Server implements AutoCloseable {

    private static final String BUCKET = "backups";
    static final String ACCESS_KEY = "test-access-key";
    static final String SECRET_KEY = "test-secret-key";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Process process;
    private final int port;
    private final String certificate;

    private S3Server(Process process, int port, String certificate) {
        this.process = process;
        this.port = port;
        this.certificate = certificate;
    }

    /** Starts the server with its files in the directory, and waits until the bucket exists. */
    public static S3Server start(Path directory) throws IOException, InterruptedException {
        String weed = OptionalTools.seaweedFs().toString();
        String certificate = createCertificate(directory, "localhost");
        Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "List", "Write"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}""".formatted(ACCESS_KEY, SECRET_KEY));
        int port = FreePort.find();
        List<String> command =
                new ArrayList<>(List.of(weed, "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1"));
        for (String service : List.of("master", "volume", "filer", "s3")) {
            command.add("-" + service + ".port=" + (service.equals("s3") ? port : FreePort.find()));
            command.add("-" + service + ".port.grpc=" + FreePort.find());
        }
        command.addAll(List.of("-master.volumeSizeLimitMB=256", "-volume.max=50", "-s3", "-s3.config=s3.json"));
        command.addAll(List.of("-s3.port.iceberg=0", "-s3.cert.file=certificate.pem", "-s3.key.file=key.pem"));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile())
                .start();
        S3Server server = new S3Server(process, port, certificate);
        try {
            run(
                    directory,
                    ("curl -fsS --retry 100 --retry-delay 1 --retry-all-errors --cacert certificate.pem -X PUT"
                                    + " --aws-sigv4 aws:amz:us-east-1:s3 -H x-amz-content-sha256:UNSIGNED-PAYLOAD -u %s:%s"
                                    + " https://127.0.0.1:%d/%s")
                            .formatted(ACCESS_KEY, SECRET_KEY, port, BUCKET));
            return server;
        } catch (IOException e) {
            server.close();
            throw new IOException(Files.readString(directory.resolve("weed.log")), e);
        }
    }

    /** Returns the {@code s3} field of a repository declaration. The path starts with a slash. */
    public Map<String, Object> declaration(String path) {
        return Map.of(
                "endpoint", "https://127.0.0.1:" + port,
                "bucket", BUCKET,
                "path", path,
                "pathStyle", true,
                "accessKeyId", ACCESS_KEY,
                "secretAccessKey", SECRET_KEY,
                "caCertificate", certificate);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Writes {@code key.pem} and {@code certificate.pem} for the host and 127.0.0.1, and returns the certificate. */
    static String createCertificate(Path directory, String host) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        run(
                directory,
                "openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=" + host + " -addext subjectAltName=DNS:"
                        + host + ",IP:127.0.0.1 -keyout key.pem -out certificate.pem");
        return Files.readString(directory.resolve("certificate.pem"));
    }

    static void run(Path directory, String command) throws IOException, InterruptedException {
        Path output = directory.resolve("command.log");
        Process process = new ProcessBuilder(command.split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(START_TIMEOUT) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(command + " failed: " + Files.readString(output));
        }
    }
}
