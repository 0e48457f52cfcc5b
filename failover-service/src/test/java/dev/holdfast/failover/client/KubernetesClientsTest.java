package dev.holdfast.failover.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class KubernetesClientsTest {

    @Test
    void describesRejectedRequestWithoutTheStatusObject() {
        Status status = new StatusBuilder().withMessage("access is forbidden").build();
        var error = new KubernetesClientException("Failure executing: GET. Received status: " + status, 403, status);

        assertThat(KubernetesClients.describe(error)).isEqualTo("access is forbidden");
    }

    @Test
    void describesFailedConnectionByItsCause() {
        var error = new KubernetesClientException("Operation: [get] failed.", new ConnectException("refused"));

        assertThat(KubernetesClients.describe(error)).isEqualTo("java.net.ConnectException: refused");
    }
}
