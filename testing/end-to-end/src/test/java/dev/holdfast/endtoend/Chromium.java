package dev.holdfast.endtoend;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The locally installed Chromium in headless mode. Not thread-safe. */
final class Chromium implements AutoCloseable {

    private static final List<String> EXECUTABLES = List.of("chromium", "chromium-browser", "google-chrome");

    static final String MISSING = "no Chromium (" + String.join(", ", EXECUTABLES) + ") is on the PATH, so the console"
            + " is not tested in a browser; install it with: apt-get install chromium";

    /** Differs from UTC, so that tests notice a missing conversion. */
    static final ZoneId TIME_ZONE = ZoneId.of("Europe/Berlin");

    /** Containers provide no namespaces for the sandbox, and the browser must connect only to the gateway. */
    private static final List<String> ARGUMENTS = List.of(
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync");

    private final Playwright playwright;
    private final Browser browser;

    private Chromium(Playwright playwright, Browser browser) {
        this.playwright = playwright;
        this.browser = browser;
    }

    /** Starts the browser. Fails with installation instructions if Chromium is missing. */
    static Chromium start() {
        Path executable = find().orElseThrow(() -> new AssertionError(MISSING));
        Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        try {
            Browser browser = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(executable)
                            .setArgs(ARGUMENTS));
            return new Chromium(playwright, browser);
        } catch (RuntimeException e) {
            playwright.close();
            throw e;
        }
    }

    static Optional<Path> find() {
        List<String> directories =
                List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return EXECUTABLES.stream()
                .flatMap(executable -> directories.stream().map(directory -> Path.of(directory, executable)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Opens an empty page, 1280 pixels wide, in a separate browser context. */
    Page newPage() {
        return browser.newContext(new Browser.NewContextOptions()
                        .setViewportSize(1280, 800)
                        .setTimezoneId(TIME_ZONE.getId()))
                .newPage();
    }

    @Override
    public void close() {
        try (playwright) {
            browser.close();
        }
    }
}
