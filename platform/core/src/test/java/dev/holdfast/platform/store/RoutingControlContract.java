package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.disabledControl;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.evacuation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRule;
import dev.holdfast.model.routing.SafetyRuleId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store contract for routing controls and safety rules. */
abstract class RoutingControlContract extends CoordinationContract {

    private RoutingControl put(RoutingControl control) {
        return store.change(change -> {
            change.record(
                    entry(EventType.ROUTING_CONTROL_CHANGED).about(control.id().region()));
            return change.put(control);
        });
    }

    @Test
    void routingControlsAreVersionedAndDeletedWithClusterOrRegion() {
        putTopology();
        putRegion("south", "a");
        RoutingControl shop = put(disabledControl("north/shop"));
        RoutingControl south = put(disabledControl("south"));
        assertThat(shop.version()).isLessThan(south.version());
        assertThat(list(view -> view.routingControls())).containsExactly(shop, south);
        assertThatThrownBy(() -> put(disabledControl("south"))).isInstanceOf(StaleVersionException.class);
        assertThatThrownBy(() -> put(disabledControl("west"))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> put(disabledControl("south/none"))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> change(change -> change.put(disabledControl("north"))))
                .isInstanceOf(IllegalStateException.class);

        RoutingControl on = put(new RoutingControl(
                south.id(), ControlState.ON, south.changedAt(), "me", Optional.of("repaired"), south.version()));
        assertThat(list(view -> view.routingControls())).containsExactly(shop, on);

        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
        });
        assertThat(list(view -> view.routingControls())).containsExactly(on);
        change(change -> {
            change.record(entry(EventType.REGION_DELETED).about(south.id().region()));
            change.delete(south.id().region());
        });
        assertThat(list(view -> view.routingControls())).isEmpty();
    }

    private Evacuation put(Evacuation evacuation) {
        return store.change(change -> {
            change.record(entry(EventType.EVACUATION_CHANGED).about(evacuation.region()));
            return change.put(evacuation);
        });
    }

    @Test
    void evacuationsAreVersionedAndDeletedWithRegion() {
        putRegion("south", "a");
        putRegion("west", "a");
        Evacuation south = put(evacuation("south", 1));
        Evacuation west = put(evacuation("west", 1));
        assertThat(list(view -> view.evacuations())).containsExactly(west, south);
        assertThatThrownBy(() -> put(evacuation("south", 1))).isInstanceOf(StaleVersionException.class);
        assertThatThrownBy(() -> put(evacuation("nowhere", 1))).isInstanceOf(IllegalStateException.class);

        Evacuation ended = put(south.transitionTo(Evacuation.Phase.ENDED, "failback completed", SOME_TIME));
        Evacuation next = put(evacuation("south", 2));
        assertThat(list(view -> view.evacuations())).containsExactly(next, ended, west);
        change(change -> {
            change.record(entry(EventType.REGION_DELETED).about(south.region()));
            change.delete(south.region());
        });
        assertThat(list(view -> view.evacuations())).containsExactly(west);
    }

    @Test
    void safetyRulesAreVersionedAndPersistUntilDeleted() {
        SafetyRule rule = new SafetyRule(
                new SafetyRuleId("two"),
                List.of(new RoutingControlId("north"), new RoutingControlId("south/shop")),
                Optional.of(1),
                Optional.empty(),
                Duration.ofMinutes(5),
                Revision.NONE);
        SafetyRule stored = store.change(change -> {
            change.record(entry(EventType.SAFETY_RULE_DECLARED));
            return change.put(rule);
        });
        assertThat(stored).isEqualTo(rule.withVersion(revision()));
        assertThat(list(view -> view.safetyRules())).containsExactly(stored);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.SAFETY_RULE_DECLARED));
                    change.put(rule);
                }))
                .isInstanceOf(StaleVersionException.class);
        SafetyRule gated = store.change(change -> {
            change.record(entry(EventType.SAFETY_RULE_DECLARED));
            return change.put(stored.withMasterSwitch(ControlState.OFF));
        });
        assertThat(list(view -> view.safetyRules())).containsExactly(gated);
        assertThatThrownBy(() -> change(change -> change.delete(rule.id()))).isInstanceOf(IllegalStateException.class);
        change(change -> {
            change.record(entry(EventType.SAFETY_RULE_DELETED));
            change.delete(rule.id());
        });
        assertThat(list(view -> view.safetyRules())).isEmpty();
    }
}
