package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the status page shows of regions that are evacuated, and lets operators do about them. The services are pretended. */
@ExtendWith(ChromiumCondition.class)
@Tag("system")
class RegionsPageIT {

    private static final String IMPACT = """
            {"nodes": 3, "requestsPerSecond": 24.2, "share": 40, "utilisation": 61, "overloaded": [], "withoutRedundancy": ["shop"], "primaries": []}""";

    private static String status() {
        String region = """
                {"id": "%s", "displayName": "%1$s", "zones": ["a"], "off": false, "share": %d, "nodes": 3, "takingTraffic": 3}""";
        return """
                {"tableRevision": 7, "storeInContact": true, "clusters": [], "regions": [%s, %s]}""".formatted(region.formatted("eu", 100), region.formatted("us", 50));
    }

    private static String evacuation(String phase, int moved) {
        return """
                {"id": "eu-1", "region": "eu", "phase": "%s", "moved": %d, "paused": false, "status": "so it is", "impact": %s}""".formatted(phase, moved, IMPACT);
    }

    private static void showMoves(PretendedControlPort control, String evacuations, String deployments) {
        control.answer("/api/v1/evacuations?limit=100", 200, "{\"items\": [" + evacuations + "]}");
        control.answer("/api/v1/deployments?limit=100", 200, "{\"items\": [" + deployments + "]}");
    }

    @Test
    void aRegionIsEvacuatedOnceItIsSaidWhatThatMeansAndCanBeBroughtBack() {
        try (Chromium chromium = Chromium.start();
                PretendedControlPort control = new PretendedControlPort(status())) {
            showMoves(control, "", """
                    {"id": "shop-4", "release": {"version": "1.4"}, "state": "RUNNING",
                     "regions": {"eu": {"phase": "DEPLOYING", "share": 25}, "us": {"phase": "WAITING", "share": 0}}}""");
            control.answer("/api/v1/regions/eu/evacuations?dryRun=true", 202, evacuation("MOVING_PRIMARIES", 0));
            control.answer("/api/v1/regions/eu/evacuations", 202, evacuation("MOVING_PRIMARIES", 0));
            control.answer("/api/v1/evacuations/eu-1/return?dryRun=true", 202, evacuation("RETURNING", 100));
            Page page = chromium.newPage();
            control.answer("/api/v1/journal?limit=25", 200, "{\"items\": []}");
            page.navigate(control.address() + "#token=some-token");

            assertThat(page.locator("#regions")).containsText("Gets 50 %, 3 of 3");
            assertThat(page.locator("#moves")).containsText("shop-4 brings version 1.4");
            assertThat(page.locator("#moves")).containsText("eu deploying (25 %), us waiting");

            button(page, "Evacuate, eu").click();
            assertThat(page.getByRole(AriaRole.DIALOG))
                    .containsText(
                            "3 nodes and 24 requests a second (40 % of all) leave it; the others come to 61 % of their"
                                    + " capacity; no redundancy is left to shop.");
            page.getByLabel("Reason (optional)").fill("cooling");
            page.keyboard().press("Enter");
            assertThat(page.getByRole(AriaRole.DIALOG)).isHidden();
            assertThat(control.asked().getLast().body()).isEqualTo("{\"reason\":\"cooling\"}");

            showMoves(control, evacuation("AWAY", 100), "");
            assertThat(page.locator("#moves")).containsText("Region eu is out of service");
            assertThat(page.locator("#moves")).not().containsText("shop-4");
            button(page, "Bring back, eu-1").click();
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Possible now.");
        }
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
