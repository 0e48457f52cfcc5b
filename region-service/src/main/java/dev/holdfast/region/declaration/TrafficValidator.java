package dev.holdfast.region.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Optional;

/** Validates the cache, mirror, protocol and TLS settings of a cluster. */
final class TrafficValidator {

    private TrafficValidator() {}

    static void check(ClusterId id, RoutedClusterSpec declared, ExistingResources existing, Violations violations) {
        declared.tls().ifPresent(tls -> checkTls(declared.protocol(), tls, violations));
        declared.mirror()
                .flatMap(mirror -> Optional.ofNullable(mirror.cluster()))
                .ifPresent(mirror -> checkMirror(id, mirror, existing, violations));
    }

    private static void checkTls(NodeProtocol protocol, NodeTls tls, Violations violations) {
        if (!protocol.usesTls()) {
            violations.add("tls", "applies only when protocol is HTTPS or H2 (got " + protocol + ")");
        }
        if (tls.ca().isPresent() && !isPemCertificateList(tls.ca().get())) {
            violations.add("tls.ca", "must contain one or more PEM-encoded certificates");
        }
    }

    static boolean isPemCertificateList(String pem) {
        try (InputStream text = new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))) {
            return !CertificateFactory.getInstance("X.509")
                    .generateCertificates(text)
                    .isEmpty();
        } catch (CertificateException | IOException e) {
            return false;
        }
    }

    private static void checkMirror(ClusterId id, ClusterId mirror, ExistingResources existing, Violations violations) {
        if (mirror.equals(id)) {
            violations.add("mirror.cluster", "must not reference the cluster itself");
        } else if (!existing.httpClusters().contains(mirror)) {
            violations.add(
                    "mirror.cluster",
                    "cluster " + mirror + " is not declared or does not serve HTTP; declare an HTTP cluster first");
        }
    }
}
