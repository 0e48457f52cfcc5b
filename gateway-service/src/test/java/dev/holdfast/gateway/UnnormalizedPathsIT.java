package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Route;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Mono;

class UnnormalizedPathsIT {

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway("--holdfast.gateway.paths.normalize=false");

    @Test
    void forwardsAndCachesEachSpellingAsReceivedWithinItsRoute() {
        TestGateway gateway = SHARED.get();
        try (TestNode node = new TestNode("node-1")) {
            node.setBehavior((request, response) ->
                    response.header("Cache-Control", "max-age=60").sendString(Mono.just(request.uri())));
            gateway.declare(
                    TestSettings.withCache(
                            TestSettings.with(Balancing.DEFAULT, new Route("*", "/files")), CacheSettings.DEFAULT),
                    List.of(node));
            for (String path :
                    List.of("/files/a~b", "/files/a%7Eb", "/files/a%7eb", "/files/x/../a~b", "/%66iles/./a~b")) {
                assertThat(gateway.get(path).body()).isEqualTo(path);
            }
            assertThat(gateway.get("/other/../files/a").statusCode()).isEqualTo(400);
            assertThat(gateway.get("/files/../other").statusCode()).isEqualTo(404);
        }
    }
}
