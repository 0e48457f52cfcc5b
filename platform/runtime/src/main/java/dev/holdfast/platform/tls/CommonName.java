package dev.holdfast.platform.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Reads the common name (CN) of a certificate's subject. */
public final class CommonName {

    private CommonName() {}

    /** Returns the common name; empty unless the subject has exactly one. */
    public static Optional<String> of(X509Certificate certificate) {
        try {
            List<String> names = new LdapName(
                            certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .toList();
            return names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
        } catch (InvalidNameException e) {
            throw new IllegalStateException("The JDK formatted a subject that it cannot parse", e);
        }
    }
}
