package dev.holdfast.testing;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A minimal OpenID Connect provider on a loopback port, which signs whatever claims a test asks for with RS256. */
public final class TestIssuer implements AutoCloseable {

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger keyRequests = new AtomicInteger();
    private volatile KeyPair key = newKey();

    public TestIssuer() throws IOException {
        serve("/.well-known/openid-configuration", () -> Map.of("issuer", url(), "jwks_uri", url() + "/keys"));
        serve("/keys", () -> {
            keyRequests.incrementAndGet();
            RSAPublicKey rsa = (RSAPublicKey) key.getPublic();
            return Map.of(
                    "keys",
                    List.of(Map.of(
                            "kty",
                            "RSA",
                            "kid",
                            keyId(),
                            "n",
                            encode(rsa.getModulus()),
                            "e",
                            encode(rsa.getPublicExponent()))));
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /**
     * Returns a valid token of the user alice for the audience holdfast, apart from the overrides.
     *
     * @param overrides an empty string removes the claim; times are in seconds since the epoch
     */
    public String token(Map<String, ?> overrides) {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                url(),
                "sub",
                "0001",
                "aud",
                "holdfast",
                "preferred_username",
                "alice",
                "exp",
                Instant.now().plus(Duration.ofHours(1)).getEpochSecond()));
        claims.putAll(overrides);
        claims.values().removeIf(""::equals);
        String content = encode(toBytes(Map.of("alg", "RS256", "typ", "at+jwt", "kid", keyId()))) + "."
                + encode(toBytes(claims));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key.getPrivate());
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public void rotateKey() {
        key = newKey();
    }

    public int keyRequests() {
        return keyRequests.get();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private String keyId() {
        return Integer.toHexString(key.getPublic().hashCode());
    }

    private void serve(String path, Supplier<Object> document) {
        server.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = toBytes(document.get());
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    private static byte[] toBytes(Object document) {
        return toJson(document).getBytes(StandardCharsets.UTF_8);
    }

    /** Strings must need no escaping. */
    private static String toJson(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> toJson(entry.getKey()) + ":" + toJson(entry.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> list -> list.stream().map(TestIssuer::toJson).collect(Collectors.joining(",", "[", "]"));
            case Number number -> number.toString();
            default -> "\"" + value + "\"";
        };
    }

    /** Omits the sign byte (RFC 7518, section 6.3.1.1). */
    private static String encode(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return encode(Arrays.copyOfRange(bytes, bytes[0] == 0 ? 1 : 0, bytes.length));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            // Without C2, a key of 2048 bits takes about a second to generate.
            generator.initialize(1024);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
