package dev.holdfast.failover.pooler;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;

/**
 * The obligation to resume a database, which is stored before it is paused. It has no owner and includes the
 * credentials, so that it outlives the declaration of the pooler and of the cluster.
 *
 * @param epoch the epoch of the switchover, or {@link #UNTIL_EXPIRY}
 * @param sessionName the {@code application_name} of the only admin session that may send the {@code PAUSE}
 * @param expiresAt when the database is resumed even if the switchover has not finished, by the store's clock
 * @param resumeFailed whether a failure to resume has been journaled
 */
@RecordBuilder
public record PoolerPause(
        ClusterId cluster,
        long epoch,
        String sessionName,
        PoolerTarget target,
        Instant expiresAt,
        boolean resumeFailed,
        Revision version)
        implements PoolerPauseBuilder.With {

    /** Stands for the epoch of a pause that belongs to no switchover, and ends only by its expiry. */
    public static final long UNTIL_EXPIRY = -1;

    public static final ResourceType<PoolerPause> TYPE = ResourceType.of(
            "pooler-pause",
            PoolerPause.class,
            pause -> List.of(pause.key()),
            PoolerPause::version,
            PoolerPause::withVersion);

    /** Lets the cluster's pauses that belong to no switchover expire now. */
    public static void expire(StateChange change, ClusterId cluster) {
        readAll(change, cluster).stream()
                .filter(pause -> pause.epoch == UNTIL_EXPIRY)
                .forEach(pause -> change.put(TYPE, pause.withExpiresAt(change.now())));
    }

    static List<PoolerPause> readAll(StateView view, ClusterId cluster) {
        return view.resources(TYPE).stream()
                .filter(pause -> pause.cluster.equals(cluster))
                .toList();
    }

    Object[] key() {
        // A key cannot contain the percent sign of a scoped IPv6 address.
        String host = target.instance().host().replace('%', '_');
        return new Object[] {cluster, sessionName, host, target.instance().port(), target.database()};
    }
}
