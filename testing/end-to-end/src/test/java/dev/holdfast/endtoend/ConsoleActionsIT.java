package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.holdfast.endtoend.FakeControlPort.RecordedRequest;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the console's actions against a fake API. */
@ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
class ConsoleActionsIT {

    private static final String SWITCHOVER = "/clusters/orders/switchover";

    @AutoClose
    private final FakeControlPort control = new FakeControlPort();

    private final ConsoleTab tab;
    private final Page page;

    ConsoleActionsIT(ConsoleTab tab) {
        this.tab = tab;
        this.page = tab.page();
    }

    @BeforeEach
    void signIn() {
        tab.signIn(control.address(), FakeControlPort.TOKEN);
    }

    @Test
    void switchesOverByKeyboardAfterDryRun() {
        control.accept(SWITCHOVER, "{\"epoch\": 4, \"warnings\": [\"The slot cdc is lost.\"]}");
        tab.open("clusters/orders");
        tab.button("Switch over, orders").focus();
        tab.press("Enter", page.getByLabel("New primary"));

        assertThat(tab.dialog()).containsText("pg-1 is shut down cleanly");
        assertThat(tab.dialog()).containsText("Dry run passed. Epoch 4 would start immediately. The slot cdc is lost.");
        page.getByLabel("New primary").selectOption("pg-3");
        await().until(() -> control.requests().getLast().body().contains("pg-3"));
        assertThat(tab.button("Switch over")).isEnabled();
        page.getByLabel("Reason (optional)").fill("kernel update");
        tab.press("Enter", tab.button("Switch over, orders"));

        assertThat(writes(SWITCHOVER)).singleElement().satisfies(request -> {
            assertThat(request.body()).isEqualTo("{\"target\":\"pg-3\",\"reason\":\"kernel update\",\"epoch\":3}");
            assertThat(request.key()).hasSize(32);
        });
    }

    @Test
    void showsANewTokenUntilTheDialogIsClosed() {
        control.respondToWrite("/tokens?dryRun=true", 201, "{\"expiresAt\": \"2026-04-01T00:00:00Z\"}");
        control.respondToWrite("/tokens", 201, "{\"value\": \"hft_example\"}");
        tab.open("tokens");
        tab.button("Create token…").click();

        page.getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("shop-ci");
        page.getByLabel("Scope").selectOption("ADMIN");
        page.getByLabel("Cluster labels (optional)").fill("team=shop");
        page.getByLabel("Listener ports (optional)").fill("6000-6099, 5432");
        tab.button("Create token").click();

        assertThat(page.getByLabel("Copy the token now. It is not shown again."))
                .hasValue("hft_example");
        assertThat(writes("/tokens"))
                .singleElement()
                .extracting(RecordedRequest::body)
                .isEqualTo("{\"id\":\"shop-ci\",\"scopes\":[\"ADMIN\"],\"clusterLabels\":{\"team\":\"shop\"},"
                        + "\"allow\":{\"ports\":[\"6000-6099\",\"5432\"]},\"expiresIn\":\"90d\"}");
        tab.button("Close").click();
        assertThat(page.locator("#token-value")).hasCount(0);
    }

    @Test
    void forcesSwitchoverThatLosesFailoverSlots() {
        String forced = SWITCHOVER + "?force=true";
        control.respondToWrite(SWITCHOVER + "?dryRun=true", 409, "{\"detail\": \"pg-2 lacks the slot cdc.\"}");
        control.respondToWrite(forced + "&dryRun=true", 200, "{\"warnings\": [\"The slot cdc is lost.\"]}");
        control.respondToWrite(forced, 202, "{}");
        tab.open("clusters/orders");
        tab.button("Switch over, orders").click();
        assertThat(tab.dialog().getByRole(AriaRole.ALERT)).hasText("pg-2 lacks the slot cdc.");

        page.getByLabel("If failover slots would be lost").selectOption("true");
        assertThat(tab.dialog()).containsText("Dry run passed. The slot cdc is lost.");
        assertThat(page.getByLabel("Reason")).hasAttribute("required", "");
        page.getByLabel("Reason").fill("cdc is retired");
        tab.button("Switch over").click();

        assertThat(tab.dialog()).isHidden();
        assertThat(writes(forced))
                .extracting(RecordedRequest::body)
                .containsExactly("{\"reason\":\"cdc is retired\",\"epoch\":3}");
    }

    @Test
    void keepsIdempotencyKeyOnlyWhileOutcomeIsUnknown() {
        control.accept(SWITCHOVER, "{\"epoch\": 4}");
        control.respondToWrite(SWITCHOVER, 409, "{\"detail\": \"pg-2 and pg-3 are unreachable.\"}");
        tab.open("clusters/orders");
        tab.button("Switch over, orders").click();
        tab.button("Switch over").click();
        assertThat(tab.dialog().getByRole(AriaRole.ALERT)).hasText("pg-2 and pg-3 are unreachable.");

        control.respondToWrite(SWITCHOVER, 504, "{}");
        tab.button("Switch over").click();
        assertThat(tab.dialog()).containsText("The request may have been executed.");

        control.respondToWrite(SWITCHOVER, 202, "{}");
        tab.button("Switch over").click();
        assertThat(tab.dialog()).isHidden();
        List<String> keys =
                writes(SWITCHOVER).stream().map(RecordedRequest::key).toList();
        assertThat(keys).hasSize(3);
        assertThat(keys.get(1)).isNotEqualTo(keys.get(0)).isEqualTo(keys.get(2));
    }

    @Test
    void submitsNothingAfterRejectedDryRun() {
        String pause = "/clusters/orders/failover/pause";
        control.respondToWrite(pause + "?dryRun=true", 403, "{\"detail\": \"This requires the operate scope.\"}");
        tab.open("clusters/orders");
        tab.button("Pause failover, orders").click();
        assertThat(tab.dialog().getByRole(AriaRole.ALERT)).hasText("This requires the operate scope.");

        page.getByLabel("Reason").fill("new switch");
        page.keyboard().press("Enter");
        assertThat(tab.button("Pause failover")).isDisabled();
        tab.press("Escape", tab.button("Pause failover, orders"));
        assertThat(writes(pause)).isEmpty();
    }

    @Test
    @Tag("system")
    void restoresOnlyWithTimeAndConfirmation() {
        control.accept("/restores", """
                {"operation": {"id": "op-1"}, "plan": {"repository": "/backups", "timeline": 1, "walBytes": 33554432,
                 "backup": {"label": "20260101-080000F", "completedAt": "2026-01-01T08:00:00Z", "databaseBytes": 1024}}}""");
        tab.open("backups");
        tab.button("Restore, orders").click();
        assertThat(tab.dialog()).containsText("32 MiB of WAL are archived");
        assertThat(tab.dialog()).not().containsText("a later time"); // The window ends at a missing segment.
        page.getByLabel("Replace the data").selectOption("now");
        assertThat(tab.button("Restore")).containsClass("btn-danger");
        page.getByLabel("Time (").fill("");
        assertThat(tab.dialog()).containsText("enter the time to restore to");

        page.getByLabel("Time (").fill("2026-01-01T10:30:15");
        page.getByLabel("Type orders to confirm").fill("order");
        tab.button("Restore").click();
        page.getByLabel("Type orders to confirm").fill("orders");
        tab.button("Restore").click();

        assertThat(tab.card("Progress")).containsText("pg-2: replaying WAL, 40%");
        assertThat(writes("/restores")).extracting(RecordedRequest::body).containsExactly("""
                {"cluster":"orders","confirm":"orders","target":{"time":"2026-01-01T09:30:15.000Z"}}""");
    }

    @Test
    @Tag("system")
    void showsTheErrorOfAFieldOnce() {
        control.respondToWrite("/restores?dryRun=true", 422, """
                {"detail": "target: is too early", "errors": [{"field": "target", "message": "is too early"}]}""");
        tab.open("backups");
        tab.button("Restore, orders").click();

        assertThat(tab.dialog().getByRole(AriaRole.ALERT)).hasText("target: is too early");
    }

    @Test
    @Tag("system")
    void pausesRestoreAndOffersItsCopyForApprovalOrDiscarding() {
        String waiting = """
                {"id": "op-1", "type": "RESTORE", "subject": "cluster/orders", "cluster": "orders",
                 "state": "WAITING_FOR_OPERATOR", "progressPercent": 30, "cancellable": true, "startedBy": "ann",
                 "startedAt": "2026-01-01T10:00:00Z", "parameters": {"inPlace": true, "node": "pg-2"},
                 "steps": [{"id": "await-approval", "kind": "await-approval", "state": "RUNNING", "awaitingApproval": true}]}""";
        control.accept("/restores", """
                {"operation": {"id": "op-1"},
                 "plan": {"timeline": 1, "walBytes": 1024, "backup": {"label": "B1", "databaseBytes": 1024}}}""");
        control.respond("/operations/op-1", 200, waiting);
        control.respond("/restores/op-1", 200, """
                {"awaitingApproval": true, "approvalDeadline": "2026-01-02T10:00:00Z",
                 "preview": {"node": "pg-2", "host": "h2", "port": 5433, "uri": "postgresql://h2:5433/postgres"}}""");
        control.accept("/restores/op-1/approve", "{}");
        control.accept("/operations/op-1/cancel", "{}");
        tab.open("backups");
        tab.button("Restore, orders").click();
        assertThat(tab.dialog()).not().containsText("the cluster is not changed");
        page.getByLabel("Restore to").selectOption("end");
        assertThat(tab.button("Restore")).not().containsClass("btn-danger");
        assertThat(page.getByLabel("Type orders to confirm")).isHidden();
        tab.button("Restore").click();

        assertThat(tab.card("Restore awaiting approval")).containsText("postgresql://h2:5433/postgres");
        assertThat(tab.card("Restore awaiting approval"))
                .containsText("pg_dump --table TABLE postgresql://h2:5433/DATABASE");
        // By default, psql continues after CREATE TABLE fails, and adds the rows to the existing table.
        assertThat(tab.card("Restore awaiting approval")).containsText("--single-transaction --set ON_ERROR_STOP=1");
        assertThat(tab.button("Confirm, await-approval")).isHidden();
        tab.perform("Approve", "restore of orders", Map.of("Type orders to confirm", "orders"));
        control.respond("/restores", 200, "{\"items\": [" + waiting + "]}");
        tab.open("backups");
        assertThat(tab.card("Recent restores")).containsText("Restore of orders");
        tab.perform("Discard", "restore of orders", Map.of());

        assertThat(writes("/restores"))
                .extracting(RecordedRequest::body)
                .containsExactly("{\"cluster\":\"orders\",\"pauseBeforeCutover\":true}");
        assertThat(writes("/restores/op-1/approve"))
                .extracting(RecordedRequest::body)
                .containsExactly("{\"confirm\":\"orders\"}");
        assertThat(writes("/operations/op-1/cancel")).hasSize(1);
    }

    @Test
    void cutsOverAndFinishesAnUpgrade() {
        String upgrade = """
   {"id": "op-1", "type": "UPGRADE", "subject": "cluster/orders", "cluster": "orders", "state": "WAITING_FOR_OPERATOR",
    "startedAt": "2026-01-01T10:00:00Z", "startedBy": "ada", "progressPercent": 70, "cancellable": %s,
    "parameters": {"source": "orders", "target": "next", "serving": "%s"},
    "steps": [{"id": "await-approval", "kind": "await-approval", "state": "RUNNING", "awaitingApproval": true}]}""";
        control.respond("/operations/op-1", 200, upgrade.formatted(true, "orders"));
        control.accept("/clusters/orders/upgrades/cutover", "{}");
        control.accept("/clusters/orders/upgrades/finish", "{}");
        tab.open("operations/op-1");

        assertThat(tab.button("Cancel operation…")).isVisible();
        assertThat(tab.button("Confirm, await-approval")).isHidden();
        tab.perform("Cut over", "upgrade of orders", Map.of());
        control.respond("/operations/op-1", 200, upgrade.formatted(false, "next"));
        assertThat(tab.button("Roll back, upgrade of orders")).isVisible();
        tab.perform("Finish", "upgrade of orders", Map.of());

        assertThat(writes("/clusters/orders/upgrades/cutover"))
                .extracting(RecordedRequest::body)
                .containsExactly("{\"skipComparison\":false}");
        assertThat(writes("/clusters/orders/upgrades/finish")).hasSize(1);
    }

    @Test
    @Tag("system")
    void deletesBackupAfterNamingWhatIsDeleted() {
        String path = "/clusters/orders/backups/20260101-080000F?repository=FIRST&cascade=false";
        control.respondToWrite(path + "&dryRun=true", 200, "{\"parameters\": {\"labels\": [\"20260101-080000F\"]}}");
        control.respondToWrite(path, 202, "{\"id\": \"op-1\"}");
        tab.open("backups");
        assertThat(tab.card("Backups")).containsText("Not checked");
        tab.button("Delete, 20260101-080000F").click();
        assertThat(tab.dialog()).containsText("This would delete 20260101-080000F.");

        tab.button("Delete").click();

        await().until(() -> writes(path).size() == 1);
    }

    @Test
    @Tag("system")
    void evacuatesRegionAfterImpactPreviewAndOffersFailback() {
        control.accept("/regions/eu/evacuations", """
                {"impact": {"nodes": 3, "requestsPerSecond": 24.2, "share": 40, "utilization": 61, "withoutRedundancy": ["shop"]}}""");
        control.accept("/evacuations/eu-1/failback", "{}");
        tab.button("Evacuate, eu").click();
        assertThat(tab.dialog())
                .containsText("Affects 3 nodes and 24 requests per second (40% of the total); the other regions would"
                        + " reach 61% utilization; no redundancy would remain for shop.");
        control.respond("/evacuations", 200, """
                {"items": [{"id": "eu-1", "region": "eu", "phase": "EVACUATED", "moved": 100, "status": "done"}]}""");
        page.getByLabel("Reason (optional)").fill("cooling");
        page.keyboard().press("Enter");
        assertThat(tab.dialog()).isHidden();
        assertThat(control.requests().getLast().body()).isEqualTo("{\"reason\":\"cooling\"}");

        assertThat(tab.card("In progress")).containsText("Region eu is evacuated");
        assertThat(tab.button("Evacuate, us")).isHidden();
        tab.perform("Fail back", "eu-1", Map.of());
        assertThat(writes("/evacuations/eu-1/failback")).hasSize(1);
    }

    @Test
    @Tag("system")
    void controlsDeployment() {
        tab.open("deployments");
        Map.of("Pause", "pause", "Promote", "promote", "Abort", "abort").forEach((label, verb) -> {
            control.accept("/deployments/shop-4/" + verb, "{}");
            tab.perform(label, "shop-4", Map.of());
            assertThat(writes("/deployments/shop-4/" + verb)).hasSize(1);
        });
    }

    @Test
    @Tag("system")
    void promotesDeploymentFully() {
        String target = "/deployments/shop-4/promote?full=true";
        control.respondToWrite(target + "&dryRun=true", 200, "{}");
        control.respondToWrite(target, 202, "{}");
        tab.open("deployments");

        tab.perform("Promote fully", "shop-4", Map.of());

        assertThat(writes(target)).hasSize(1);
    }

    @Test
    @Tag("system")
    void revertsToEarlierDeployment() {
        IntFunction<String> succeeded = number -> """
                {"id": "shop-%d", "application": "shop", "release": {"version": "1"}, "state": "SUCCEEDED",
                 "rollout": {"strategy": {"type": "ROLLING"}}, "regions": {}, "startedBy": "ann",
                 "startedAt": "2026-01-01T10:00:00Z", "endedAt": "2026-01-01T10:10:00Z"}""".formatted(number);
        control.respond("/deployments", 200, "{\"items\": [" + succeeded.apply(4) + ", " + succeeded.apply(3) + "]}");
        control.accept("/deployments", succeeded.apply(5));
        tab.open("deployments/shop");

        tab.perform("Revert to this", "shop-3", Map.of());

        assertThat(tab.button("Revert to this, shop-4")).isHidden();
        assertThat(writes("/deployments").getFirst().body())
                .isEqualTo("{\"application\":\"shop\",\"revertTo\":\"shop-3\"}");
    }

    private List<RecordedRequest> writes(String target) {
        return control.requests().stream()
                .filter(request -> request.target().equals(target))
                .toList();
    }
}
