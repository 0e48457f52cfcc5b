package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** A browser tab that shows the console. Not thread-safe. */
final class ConsoleTab {

    /** Exceeds the longest polling interval of a page. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Page page;
    private final List<String> errors = new ArrayList<>();

    private ConsoleTab(Page page) {
        this.page = page;
        PlaywrightAssertions.setDefaultAssertionTimeout((double) TIMEOUT.toMillis());
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            // The browser logs every error response of the API, including those that a test provokes.
            if (Set.of("error", "warning").contains(message.type())
                    && !message.location().contains("/api/v1/")) {
                errors.add(message.text());
            }
        });
    }

    /**
     * Gives each test a tab in a new browser context. Fails the test after an uncaught exception, a missing file or a
     * violation of the Content Security Policy.
     */
    static final class Extension implements ParameterResolver, AfterEachCallback {

        private static final Namespace NAMESPACE = Namespace.create(ConsoleTab.class);

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ConsoleTab.class;
        }

        @Override
        public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
            return ExtensionContextScope.TEST_METHOD;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            Chromium chromium = context.getParent()
                    .orElseThrow()
                    .getStore(NAMESPACE)
                    .computeIfAbsent(Chromium.class, _ -> Chromium.start(), Chromium.class);
            ConsoleTab tab = new ConsoleTab(chromium.newPage());
            context.getStore(NAMESPACE).put(ConsoleTab.class, tab);
            return tab;
        }

        @Override
        public void afterEach(ExtensionContext context) {
            if (context.getStore(NAMESPACE).get(ConsoleTab.class) instanceof ConsoleTab tab) {
                tab.page.context().close();
                assertThat(tab.errors).as("errors in the browser").isEmpty();
            }
        }
    }

    Page page() {
        return page;
    }

    /** Returns and forgets the errors that the browser has logged. */
    List<String> takeErrors() {
        List<String> taken = List.copyOf(errors);
        errors.clear();
        return taken;
    }

    /** Opens the link that the quickstart prints, and waits for the first status. */
    void signIn(String address, String token) {
        page.navigate(address + "#token=" + token);
        assertThat(connection()).hasText("Live");
    }

    /** Goes to a route, such as {@code clusters/db}, without reloading. */
    void open(String route) {
        page.evaluate("route => { location.hash = '#/' + route }", route);
    }

    Locator connection() {
        return page.locator("#connection");
    }

    Locator main() {
        return page.getByRole(AriaRole.MAIN);
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    Locator card(String title) {
        return named(AriaRole.REGION, title);
    }

    Locator button(String name) {
        return named(AriaRole.BUTTON, name);
    }

    Locator link(String name) {
        return named(AriaRole.LINK, name);
    }

    Locator row(String header) {
        return page.getByRole(AriaRole.ROW)
                .filter(new Locator.FilterOptions().setHas(named(AriaRole.ROWHEADER, header)));
    }

    Locator named(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    void press(String key, Locator expectedFocus) {
        page.keyboard().press(key);
        assertThat(expectedFocus).isFocused();
    }

    /** Clicks the button of an action, fills in the fields by label, and submits the dialog. */
    void perform(String action, String subject, Map<String, String> fields) {
        button(action + ", " + subject).click();
        fields.forEach((label, value) -> dialog().getByLabel(label).fill(value));
        button(action).click();
        assertThat(dialog()).isHidden();
    }

    /** Waits until the page has loaded its data and shows the text, and checks it with {@link #assertAccessible}. */
    void assertPageShows(String text) throws IOException {
        assertThat(main()).containsText(text);
        assertThat(main()).not().containsText("Loading…");
        assertThat(main().innerText())
                .doesNotContain("Could not", "is incomplete", "undefined", "NaN", "[object", "false");
        assertAccessible();
    }

    /** Asserts that axe-core finds no serious or critical violation, and that the page does not scroll sideways. */
    void assertAccessible() throws IOException {
        if (!Boolean.TRUE.equals(page.evaluate("'axe' in window"))) {
            try (InputStream axe = requireNonNull(ConsoleTab.class.getResourceAsStream("/axe.min.js"))) {
                page.evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        Object violations = page.evaluate("""
                async () => (await axe.run({resultTypes: ["violations"]})).violations
                  .filter(({impact}) => impact === "serious" || impact === "critical")
                  .flatMap(({id, nodes}) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`))""");
        assertThat(violations).as("violations on %s", page.url()).isEqualTo(List.of());
        assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .as("%s fits the window", page.url())
                .isEqualTo(true);
    }

    /**
     * Writes the top of the page to {@code target/console/console-NAME.png}, or with {@code -Dholdfast.docs.write=true}
     * to {@code docs/images}.
     */
    void illustrate(String name) {
        Path directory = Boolean.getBoolean("holdfast.docs.write")
                ? Path.of(System.getProperty("holdfast.home"), "docs", "images")
                : Path.of("target", "console");
        page.screenshot(new Page.ScreenshotOptions().setPath(directory.resolve("console-" + name + ".png")));
    }

    /** Writes {@code target/console/NAME.png}. */
    void screenshot(String name) {
        page.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", "console", name + ".png")));
    }
}
