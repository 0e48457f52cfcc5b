package dev.holdfast.gateway.forwarding.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final Route ROUTE = new Route("*", "/");
    private static final RateLimit TEN_A_SECOND = limit(10, 20);

    // The JVM's monotonic clock may wrap around.
    private final AtomicLong nanos =
            new AtomicLong(Long.MAX_VALUE - Duration.ofSeconds(1).toNanos());

    private static RateLimit limit(int requests, int burst) {
        return new RateLimit(requests, Duration.ofSeconds(1), burst, Optional.empty());
    }

    @Test
    void allowsBurstAndThenSteadyRate() {
        RateLimitBucket bucket = new RateLimitBucket(TEN_A_SECOND, nanos.get());
        for (int i = 0; i < 20; i++) {
            assertThat(bucket.tryAcquire(nanos.get())).isZero();
        }
        long wait = bucket.tryAcquire(nanos.get());
        assertThat(wait).isEqualTo(Duration.ofMillis(100).toNanos());
        assertThat(bucket.tryAcquire(nanos.get() + wait - 1)).isEqualTo(1);
        assertThat(bucket.tryAcquire(nanos.get() + wait)).isZero();
        assertThat(bucket.tryAcquire(nanos.get() + wait)).isPositive();
    }

    @SeededTest(seeds = 300)
    void neverExceedsBurstPlusRateInAnyInterval(Generator random) {
        int requests = random.between(1, 50);
        int burst = random.between(1, 50);
        List<Integer> pauses = random.listOf(0, 200, () -> random.between(0, 200));
        RateLimitBucket bucket = new RateLimitBucket(limit(requests, burst), 0);
        List<Long> allowed = new ArrayList<>();
        long now = 0;
        for (int millis : pauses) {
            now += Duration.ofMillis(millis).toNanos();
            if (bucket.tryAcquire(now) == 0) {
                allowed.add(now);
            }
        }
        for (int from = 0; from < allowed.size(); from++) {
            for (int to = from; to < allowed.size(); to++) {
                double seconds = (allowed.get(to) - allowed.get(from)) / 1e9;
                assertThat(to - from + 1).isLessThanOrEqualTo((int) (burst + requests * seconds + 1e-3));
            }
        }
    }

    @Test
    void limitsEachClientAndRouteSeparately() {
        ClientRateLimiter limiter = new ClientRateLimiter(nanos::get);
        RateLimit once = limit(1, 1);
        assertThat(limiter.tryAcquire(SHOP, ROUTE, once, "a")).isZero();
        assertThat(limiter.tryAcquire(SHOP, ROUTE, once, "a")).isEqualTo(Duration.ofSeconds(1));
        assertThat(limiter.tryAcquire(SHOP, ROUTE, once, "b")).isZero();
        assertThat(limiter.tryAcquire(SHOP, new Route("*", "/other"), once, "a"))
                .isZero();
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(limiter.tryAcquire(SHOP, ROUTE, once, "a")).isZero();
    }

    @Test
    void limitsEquallyWeightedRoutesSeparately() {
        ClientRateLimiter limiter = new ClientRateLimiter(nanos::get);
        RateLimit once = limit(1, 1);
        Route half = ROUTE.withPredicates(List.of(RouteRule.parse("Weight=split,50")));

        assertThat(limiter.tryAcquire(SHOP, half, once, "a")).isZero();
        assertThat(limiter.tryAcquire(new ClusterId("canary"), half, once, "a")).isZero();
        assertThat(limiter.tryAcquire(SHOP, half.withNodes(Map.of("version", "2")), once, "a"))
                .isZero();
    }

    @Test
    void keepsBucketsWhenFiltersChange() {
        ClientRateLimiter limiter = new ClientRateLimiter(nanos::get);
        RateLimit once = limit(1, 1);
        assertThat(limiter.tryAcquire(SHOP, ROUTE, once, "a")).isZero();

        assertThat(limiter.tryAcquire(SHOP, ROUTE.withFilters(List.of(RouteRule.parse("StripPrefix=1"))), once, "a"))
                .isPositive();
        assertThat(limiter.tryAcquire(SHOP, ROUTE.withPredicates(List.of(RouteRule.parse("Method=GET"))), once, "a"))
                .isZero();
        assertThat(limiter.tryAcquire(SHOP, ROUTE, limit(2, 2), "a")).isZero();
    }

    @Test
    void treatsIpv6NetworkAsOneClient() {
        assertThat(network("2001:db8:1:2::1")).isEqualTo(network("2001:db8:1:2:ffff::9"));
        assertThat(network("2001:db8:1:2::1")).isNotEqualTo(network("2001:db8:1:3::1"));
        assertThat(network("192.0.2.1")).isNotEqualTo(network("192.0.2.2"));
    }

    private static String network(String address) {
        return ClientKeys.networkKey(InetAddress.ofLiteral(address));
    }

    @Test
    void hashesLongKeys() {
        assertThat(ClientKeys.hashIfTooLong("x".repeat(10_000)))
                .hasSize(64)
                .isNotEqualTo(ClientKeys.hashIfTooLong("x".repeat(10_001)));
    }
}
