package dev.holdfast.testing;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * Stands in for sts.amazonaws.com, and responds to every request with the credentials of {@link S3Server}. Needs root,
 * because pgBackRest 2.55.1 has no option for the host or port.
 */
public final class StsServer implements AutoCloseable {

    private static final String HOST = "sts.amazonaws.com";
    private static final String ADDRESS = "127.83.84.83";

    private static final byte[] RESPONSE =
            """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
            <SessionToken></SessionToken><Expiration>2100-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(S3Server.ACCESS_KEY, S3Server.SECRET_KEY).getBytes(StandardCharsets.UTF_8);

    private final List<String> queries = new CopyOnWriteArrayList<>();
    private final String certificate;
    private final String environment;
    private final HttpsServer server;

    public StsServer(Path directory) throws IOException, InterruptedException {
        Path resolver = OptionalTools.require(
                Optional.of(Path.of("/usr/lib/x86_64-linux-gnu/libnss_wrapper.so"))
                        .filter(Files::exists),
                "nss_wrapper; run apt-get install libnss-wrapper");
        certificate = S3Server.createCertificate(directory, HOST);
        Path hosts = Files.writeString(directory.resolve("hosts"), ADDRESS + " " + HOST + "\n");
        environment = "LD_PRELOAD='%s' NSS_WRAPPER_HOSTS='%s'".formatted(resolver, hosts);
        PemSslStoreDetails identity = PemSslStoreDetails.forCertificate(certificate)
                .withPrivateKey(Files.readString(directory.resolve("key.pem")));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 443), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                SslBundle.of(new PemSslStoreBundle(identity, null)).createSslContext()));
        server.createContext("/", exchange -> {
            try (exchange) {
                queries.add(exchange.getRequestURI().getQuery());
                exchange.sendResponseHeaders(200, RESPONSE.length);
                exchange.getResponseBody().write(RESPONSE);
            }
        });
        server.start();
    }

    /** Returns the shell assignments with which a program resolves the host name to this server. */
    public String environment() {
        return environment;
    }

    public String certificate() {
        return certificate;
    }

    /** Returns the decoded query of each request. */
    public List<String> queries() {
        return List.copyOf(queries);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
