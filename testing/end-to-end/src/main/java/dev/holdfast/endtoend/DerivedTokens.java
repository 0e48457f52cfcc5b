package dev.holdfast.endtoend;

import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The tokens that the control services derive from the secret {@code service}. */
public final class DerivedTokens {

    private DerivedTokens() {}

    /** Returns entries of {@code holdfast.access.tokens}, with the shared token that services of version 0.1.0 send. */
    public static List<Map<String, Object>> of(Secrets secrets, String cluster) throws IOException {
        String hashes = secrets.derivedHash("service", "node-control/" + cluster) + " "
                + secrets.derivedHash("service", "node-control");
        return List.of(
                Services.tokenProperties(
                        "gateway-stats", secrets.derivedHash("service", "gateway-stats"), "gateway-stats"),
                Services.tokenProperties("node-control", hashes, "node-control"));
    }
}
