package dev.holdfast.health.probe;

import dev.holdfast.platform.tls.PemSocketFactory;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The certificate with which SQL checks log in as {@code holdfast_monitor}. The files are read for each new session.
 *
 * @param sslCert path of the observer's PEM certificate, whose common name is in the agents'
 *     {@code common-names.monitor}; empty treats that role like any other
 * @param sslKey path of its unencrypted PEM private key
 * @param sslRootCert path of the certificate authorities of the PostgreSQL nodes
 */
@ConfigurationProperties("holdfast.health.monitor-role")
public record MonitorRoleSettings(
        @DefaultValue("") String sslCert,
        @DefaultValue("") String sslKey,
        @DefaultValue("") String sslRootCert) {

    public static final MonitorRoleSettings NONE = new MonitorRoleSettings("", "", "");

    private static final String ROLE = "holdfast_monitor";

    public MonitorRoleSettings {
        if (sslCert.isEmpty() != sslKey.isEmpty() || sslCert.isEmpty() != sslRootCert.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.health.monitor-role.ssl-cert, ssl-key and ssl-root-cert must be set together");
        }
    }

    /** Returns whether the user logs in with the observer's certificate. */
    boolean appliesTo(String user) {
        return !sslCert.isEmpty() && user.equals(ROLE);
    }

    /** Returns the driver properties that present the certificate; empty for any other user. */
    Map<String, String> driverProperties(String user, boolean verifyHost) {
        return !appliesTo(user)
                ? Map.of()
                : Map.of(
                        "sslmode", verifyHost ? "verify-full" : "verify-ca",
                        "sslfactory", PemSocketFactory.class.getName(),
                        "sslcert", sslCert,
                        "sslkey", sslKey,
                        "sslrootcert", sslRootCert);
    }
}
