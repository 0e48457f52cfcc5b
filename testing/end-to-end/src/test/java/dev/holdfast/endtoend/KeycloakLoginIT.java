package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Signs in through a real Keycloak, as a user who may read only the cluster {@code sample}. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
class KeycloakLoginIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private @Nullable Process keycloak;

    @AutoClose
    private RunningQuickstart quickstart;

    private String server;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Shell shell = new Shell(Map.of("DIRECTORY", directory.toString()));
        shell.require("command -v kc.sh", "Run .ci/install-keycloak DIRECTORY, and put DIRECTORY/bin on the PATH");
        shell.run("""
                cp -r "$(dirname "$(command -v kc.sh)")/.." "$DIRECTORY/keycloak"
                mkdir -p "$DIRECTORY/keycloak/data/import"
                cp testing/end-to-end/src/test/resources/keycloak/* "$DIRECTORY/keycloak/data/import"
                """);
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        ProcessBuilder builder = new ProcessBuilder(
                        directory.resolve("keycloak/bin/kc.sh").toString(),
                        "start-dev",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("keycloak.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1"));
        keycloak = builder.start();
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(directory.resolve("keycloak.log")), log -> log.contains("Listening on"));
        quickstart = RunningQuickstart.startDefault(
                directory.resolve("data"),
                RunningQuickstart.freePorts(),
                Map.of(
                        "HOLDFAST_ACCESS_OIDC_ISSUER", "http://127.0.0.1:" + port + "/realms/company",
                        "HOLDFAST_ACCESS_OIDC_CLIENTID", "console",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_ROLE", "web",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_SCOPE", "read",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_CLUSTERLABELS_TEAM", "web"),
                "--no-caches");
        quickstart.control().patch("/api/v1/clusters/sample", "{\"labels\": {\"team\": \"web\"}}");
        server = "http://127.0.0.1:" + quickstart.ports().gatewayControl();
    }

    @AfterAll
    void stopKeycloak() throws InterruptedException {
        if (keycloak != null) {
            keycloak.descendants().forEach(ProcessHandle::destroyForcibly);
            keycloak.destroyForcibly().waitFor();
        }
    }

    @Test
    void commandLineUsesTheDeviceFlowAndRenewsItsToken(ConsoleTab tab, @TempDir Path home) throws Exception {
        Shell shell = new Shell(Map.of("XDG_CONFIG_HOME", home.toString()));
        Path output = home.resolve("output");
        shell.run("./holdfast login --server " + server + " >'" + output + "' 2>&1 &");
        String prompt = await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> Files.readString(output), text -> text.contains("confirm the code"));

        tab.page().navigate(prompt.replaceFirst("(?s).*Open (\\S+) .*", "$1"));
        enterPassword(tab.page());
        tab.page().locator("#kc-login").click();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(output), text -> text.contains("as oidc:wendy"));
        Path login = home.resolve("holdfast/login.json");
        String first = Files.readString(login);
        assertThat(Files.getPosixFilePermissions(login)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            assertThat(shell.run("./holdfast get clusters")).contains("sample").doesNotContain("db");
            assertThat(Files.readString(login)).isNotEqualTo(first);
        });
        assertThat(shell.attempt("./holdfast get clusters --server http://127.0.0.1:1")
                        .errors())
                .contains("a token is required");
        shell.run("./holdfast logout");
        assertThat(login).doesNotExist();
        tab.takeErrors();
    }

    @Test
    void consoleShowsTheUserAndOnlyWhatTheyMayDo(ConsoleTab tab) throws IOException {
        tab.page().navigate(server);
        tab.button("Use single sign-on").click();
        enterPassword(tab.page());

        tab.assertPageShows("Budget left");
        assertThat(tab.page().locator("header").innerText())
                .contains("oidc:wendy (read for team=web)")
                .doesNotContain("Store");
        assertThat(tab.main().innerText()).doesNotContain("db-1", "Could not load");
        tab.screenshot("team/overview");
        tab.open("clusters/sample");
        tab.assertPageShows("Client requests per second");
        assertThat(tab.main().getByText("Drain…").count()).isZero();
        tab.screenshot("team/cluster");
        tab.takeErrors();
    }

    @Test
    void swaggerUiSignsIn(ConsoleTab tab) {
        Page page = tab.page();
        page.navigate(server + "/swagger-ui.html");
        page.locator("button.authorize").first().click();
        Locator flow = page.locator(".auth-container > div")
                .filter(new Locator.FilterOptions().setHasText("authorization_code with PKCE"))
                .first();
        enterPassword(page.waitForPopup(() -> flow.locator("button.authorize").click()));
        page.getByText("Authorized").first().waitFor();
        page.locator("button.btn-done").first().click();

        Locator operation = page.locator("#operations-Status-getCaller");
        // Swagger UI 5.36 renders only the visible part of a list of 150 or more tags and operations.
        await().pollInSameThread().until(() -> {
            page.mouse().wheel(0, 50);
            return operation.count() > 0;
        });
        operation.locator("button.opblock-summary-control").click();
        operation.locator("button.try-out__btn").click();
        operation.locator("button.execute").click();
        operation.getByText("oidc:wendy").waitFor();
        tab.takeErrors();
    }

    private static void enterPassword(Page page) {
        page.locator("#username").fill("wendy");
        page.locator("#password").fill("wendy-password");
        page.locator("#kc-login").click();
    }
}
