package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the status page's view of evacuated regions and its operator actions against a fake API. */
@ExtendWith(ChromiumCondition.class)
@Tag("system")
class RegionsPageIT {

    private static final String IMPACT = """
            {"nodes": 3, "requestsPerSecond": 24.2, "share": 40, "utilization": 61, "overloaded": [], "withoutRedundancy": ["shop"], "primaries": []}""";

    private static String status() {
        String region = """
                {"id": "%s", "displayName": "%1$s", "zones": ["a"], "off": false, "share": %d, "nodes": 3, "takingTraffic": 3}""";
        return """
                {"tableRevision": 7, "storeReachable": true, "clusters": [], "regions": [%s, %s]}""".formatted(region.formatted("eu", 100), region.formatted("us", 50));
    }

    private static String evacuation(String phase, int moved) {
        return """
                {"id": "eu-1", "region": "eu", "phase": "%s", "moved": %d, "paused": false, "status": "test status", "impact": %s}""".formatted(phase, moved, IMPACT);
    }

    private static void stubEvacuationsAndDeployments(FakeControlPort control, String evacuations, String deployments) {
        control.respond("/api/v1/evacuations?limit=100", 200, "{\"items\": [" + evacuations + "]}");
        control.respond("/api/v1/deployments?limit=100", 200, "{\"items\": [" + deployments + "]}");
    }

    @Test
    void evacuatesRegionAfterImpactPreviewAndOffersFailback() {
        try (Chromium chromium = Chromium.start();
                FakeControlPort control = new FakeControlPort(status())) {
            stubEvacuationsAndDeployments(control, "", """
                    {"id": "shop-4", "release": {"version": "1.4"}, "state": "RUNNING",
                     "regions": {"eu": {"phase": "DEPLOYING", "share": 25}, "us": {"phase": "WAITING", "share": 0}}}""");
            control.respond("/api/v1/regions/eu/evacuations?dryRun=true", 202, evacuation("MOVING_PRIMARIES", 0));
            control.respond("/api/v1/regions/eu/evacuations", 202, evacuation("MOVING_PRIMARIES", 0));
            control.respond("/api/v1/evacuations/eu-1/failback?dryRun=true", 202, evacuation("FAILING_BACK", 100));
            Page page = chromium.newPage();
            control.respond("/api/v1/journal?limit=25", 200, "{\"items\": []}");
            page.navigate(control.address() + "#token=some-token");

            assertThat(page.locator("#regions")).containsText("50% share, 3 of 3");
            assertThat(page.locator("#moves")).containsText("shop-4 deploys version 1.4");
            assertThat(page.locator("#moves")).containsText("eu deploying (25%), us waiting");

            button(page, "Evacuate, eu").click();
            assertThat(page.getByRole(AriaRole.DIALOG))
                    .containsText(
                            "Affects 3 nodes and 24 requests per second (40% of the total); the other regions would reach 61%"
                                    + " utilization; no redundancy would remain for shop.");
            page.getByLabel("Reason (optional)").fill("cooling");
            page.keyboard().press("Enter");
            assertThat(page.getByRole(AriaRole.DIALOG)).isHidden();
            assertThat(control.requests().getLast().body()).isEqualTo("{\"reason\":\"cooling\"}");

            stubEvacuationsAndDeployments(control, evacuation("EVACUATED", 100), "");
            assertThat(page.locator("#moves")).containsText("Region eu is evacuated");
            assertThat(page.locator("#moves")).not().containsText("shop-4");
            button(page, "Fail back, eu-1").click();
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Dry run passed.");
        }
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
