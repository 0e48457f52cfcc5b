package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Tests single sign-on against a provider that the browser's request interception simulates. */
@ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
class ConsoleLoginIT {

    @AutoClose
    private final FakeControlPort control = new FakeControlPort();

    private final List<Map<String, String>> tokenRequests = new ArrayList<>();
    private final ConsoleTab tab;
    private final Page page;
    private Map<String, String> authorization = Map.of();
    private UnaryOperator<String> responseQuery = state -> "code=the-code&state=" + state;

    ConsoleLoginIT(ConsoleTab tab) {
        this.tab = tab;
        this.page = tab.page();
        String issuer = control.address() + "provider";
        page.route(
                "**/login.json",
                route -> respond(route, Map.of("issuer", issuer, "clientId", "console", "scope", "openid")));
        page.route(
                "**/provider/.well-known/*",
                route -> respond(
                        route,
                        Map.of("authorization_endpoint", issuer + "/authorize", "token_endpoint", issuer + "/token")));
        page.route("**/provider/authorize*", route -> {
            authorization = parse(URI.create(route.request().url()).getRawQuery());
            String location = control.address() + "?" + responseQuery.apply(authorization.getOrDefault("state", ""));
            route.fulfill(new Route.FulfillOptions().setStatus(302).setHeaders(Map.of("Location", location)));
        });
        page.route("**/provider/token", route -> {
            tokenRequests.add(parse(requireNonNull(route.request().postData())));
            // The first token is due for renewal at once, and the API does not accept it.
            respond(
                    route,
                    tokenRequests.size() == 1
                            ? Map.of("access_token", "expired", "expires_in", -1, "refresh_token", "once")
                            : Map.of("access_token", FakeControlPort.TOKEN, "expires_in", 3600));
        });
    }

    @Test
    void signsInWithPkceRenewsOnceAndReturnsToPage() throws Exception {
        page.navigate(control.address() + "#/alerts");
        tab.button("Use single sign-on").click();

        assertThat(tab.connection()).hasText("Live");
        assertThat(page).hasURL(control.address() + "#/alerts");
        assertThat(tokenRequests)
                .extracting(request -> request.get("grant_type"))
                .containsExactly("authorization_code", "refresh_token");
        byte[] verifier =
                tokenRequests.getFirst().getOrDefault("code_verifier", "").getBytes(StandardCharsets.US_ASCII);
        assertThat(authorization)
                .containsEntry(
                        "code_challenge",
                        Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(
                                        MessageDigest.getInstance("SHA-256").digest(verifier)));
    }

    @Test
    void rejectsResponseToAnotherRequest() {
        responseQuery = _ -> "code=the-code&state=another";
        page.navigate(control.address());
        tab.button("Use single sign-on").click();

        assertThat(tab.main()).containsText("does not belong to a sign-in from this tab");
        assertThat(tokenRequests).isEmpty();
    }

    private static void respond(Route route, Map<String, ?> body) {
        route.fulfill(new Route.FulfillOptions()
                .setContentType("application/json")
                .setBody(JsonMapper.shared().writeValueAsString(body)));
    }

    private static Map<String, String> parse(String form) {
        return Arrays.stream(form.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }
}
