package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** A node load with values supplied by the test. */
record FakeNodeLoad(IntSupplier inFlight, double nanos) implements NodeLoad {

    static final Function<Target, NodeLoad> IDLE = target -> new FakeNodeLoad(() -> 0, 0);

    @Override
    public int outstanding() {
        return inFlight.getAsInt();
    }

    @Override
    public double latency(long now) {
        return nanos;
    }

    @Override
    public double errorRate() {
        return 0;
    }

    @Override
    public boolean hasLastAttemptFailed() {
        return false;
    }

    @Override
    public boolean isSilent(long now) {
        return false;
    }
}
