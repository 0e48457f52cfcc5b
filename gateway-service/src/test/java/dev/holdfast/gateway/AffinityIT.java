package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.traffic.HashKey;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that consistent hashing routes the requests of one client to one node. */
class AffinityIT {

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"));
    private final TestGateway gateway = SHARED.get();

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void hashesByHeader() {
        gateway.declare(
                TestSettings.withAffinity(Optional.of(new HashKey(Optional.of("X-User"), Optional.empty()))), nodes);
        Set<String> all = new TreeSet<>();
        for (int user = 0; user < 20; user++) {
            Set<String> userNodes = servedBy("X-User", "user-" + user);
            assertThat(userNodes).hasSize(1);
            all.addAll(userNodes);
        }
        assertThat(all).hasSize(3);
    }

    @Test
    void hashesByCookieAndFailsOverWhenNodeIsDown() {
        gateway.declare(
                TestSettings.withAffinity(Optional.of(new HashKey(Optional.empty(), Optional.of("cart")))), nodes);
        String node = servedBy("Cookie", "theme=dark; cart=17").iterator().next();
        nodes.stream().filter(one -> one.name().equals(node)).forEach(TestNode::kill);
        assertThat(servedBy("Cookie", "theme=light; cart=17")).hasSize(1).doesNotContain(node);
    }

    @Test
    void hashesByClientAddressByDefault() {
        gateway.declare(TestSettings.withAffinity(Optional.empty()), nodes);
        assertThat(servedBy("X-Other", "1")).isEqualTo(servedBy("X-Other", "2")).hasSize(1);
    }

    /** Polling clients behind one NAT address lose their sessions if a request reaches another node. */
    @Test
    void keepsConcurrentLongPollsOfOneAddressOnOneNode() {
        gateway.declare(TestSettings.withAffinity(Optional.empty()), nodes);
        nodes.forEach(node -> node.setBehavior(TestNode.hanging()));
        List<RawClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) {
                clients.add(new RawClient(gateway).send(RawClient.lines("GET /poll HTTP/1.1", "Host: shop", "")));
            }
            await().until(() -> TestNode.requestCount(nodes) == clients.size());

            assertThat(nodes).extracting(TestNode::requestCount).containsExactlyInAnyOrder(clients.size(), 0, 0);
        } finally {
            clients.forEach(RawClient::close);
        }
    }

    private Set<String> servedBy(String header, String value) {
        Set<String> names = new TreeSet<>();
        for (int i = 0; i < 5; i++) {
            names.add(gateway.send(HttpRequest.newBuilder(gateway.url("/")).header(header, value))
                    .headers()
                    .firstValue("x-served-by")
                    .orElseThrow());
        }
        return names;
    }
}
