package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;

class ServiceReplicasTest {

    private List<String> hosts = List.of();
    private final List<String> created = new ArrayList<>();
    private final ServiceReplicas<String> replicas = new ServiceReplicas<>(
            new ClientCache<String>(
                    () -> hosts.stream()
                            .map(host -> URI.create("http://" + host))
                            .toList(),
                    address -> {
                        created.add(address.getHost());
                        return address.getHost();
                    }),
            ServiceReplicas.newSelector("test", new SimpleMeterRegistry()));

    private String call() {
        return replicas.call(host -> {
            if (host.equals("down")) {
                throw new ResourceAccessException("Connection refused");
            }
            return host;
        });
    }

    @Test
    void followsARollingReplacementAndReusesClients() {
        hosts = List.of("down", "old");
        assertThat(call()).isEqualTo("old");
        hosts = List.of("down", "new", "old");
        assertThat(call()).isEqualTo("old");
        hosts = List.of("new");
        assertThat(call()).isEqualTo("new");
        assertThat(created).containsExactly("down", "old", "new");
    }

    @Test
    void failsLikeAnUnreachableServiceWithoutReplicas() {
        assertThatThrownBy(this::call).isInstanceOf(ResourceAccessException.class);
    }

    @Test
    void triesEachReplicaOnceAndRecoversWhileAllBreakersAreOpen() {
        hosts = List.of("a", "b");
        List<String> called = new ArrayList<>();
        assertThatThrownBy(() -> replicas.call(host -> {
                    called.add(host);
                    throw new ResourceAccessException(host);
                }))
                .hasMessage("b");
        assertThat(called).containsExactly("a", "b");
        assertThat(call()).isEqualTo("a");
    }

    @Test
    void doesNotRetryAClientError() {
        hosts = List.of("a", "b");
        assertThatThrownBy(() -> replicas.call(host -> {
                    throw new HttpClientErrorException(HttpStatus.CONFLICT, host);
                }))
                .hasMessage("409 a");
    }
}
