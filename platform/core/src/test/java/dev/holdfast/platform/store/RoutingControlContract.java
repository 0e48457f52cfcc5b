package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.disabledControl;
import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store contract for routing controls. */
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
                south.id(),
                ControlState.ON,
                RoutingControl.FULL_SHARE,
                south.changedAt(),
                south.changedAt(),
                "me",
                Optional.of("repaired"),
                south.version()));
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
}
