package dev.holdfast.gateway.http.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.route.RuleType;
import dev.holdfast.model.traffic.RouteRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpCookie;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;

class RegexGuardTest {

    /** These expressions are linear, so only the length of the input exceeds the budget. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Path=/{id:a+}",
                "Header=n, a+",
                "Query=n, a+",
                "Cookie=n, a+",
                "RewritePath=a+, b",
                "RewriteResponseHeader=n, a+, b"
            })
    void countsTheInputOfEachRule(String rule) {
        check(rule, 16_000);
        assertThatThrownBy(() -> check(rule, RegexGuard.MAX_CHARACTERS + 1))
                .hasMessageContaining("processed more than");
    }

    @Test
    void countsTheOutputOfReplacements() {
        assertThatThrownBy(() -> check("RewritePath=a+, $0$0", 100_000)).hasMessageContaining("processed more than");
    }

    private static void check(String notation, int length) {
        String value = "a".repeat(length);
        MockServerWebExchange exchange =
                MockServerWebExchange.from(MockServerHttpRequest.get("/" + value + "?n=" + value)
                        .header("n", value)
                        .cookie(new HttpCookie("n", value)));
        exchange.getResponse().getHeaders().add("n", value);
        RouteRule rule = RouteRule.parse(notation);
        RuleType type = RuleType.named(rule.name()).orElseThrow();
        RegexGuard.of(type, type.arguments(rule)).check(exchange);
    }
}
