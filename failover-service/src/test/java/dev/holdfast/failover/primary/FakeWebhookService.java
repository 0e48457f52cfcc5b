package dev.holdfast.failover.primary;

import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.model.replication.FencingToken;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A fake multi-node service behind a real hook server. It rejects commands with a stale fencing token, as a real
 * service must, and records a violation whenever two nodes are active at once.
 */
public final class FakeWebhookService implements AutoCloseable {

    public final HookServer server = new HookServer();
    private final Set<String> active = new TreeSet<>();
    private final Set<String> crashed = new HashSet<>();
    private final Map<String, String> upstreams = new HashMap<>();
    private final Map<String, FencingToken> acceptedTokens = new HashMap<>();
    private final Map<String, Integer> stubbedStatuses = new HashMap<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();

    public FakeWebhookService() {
        server.respondWith(this::handle);
    }

    /** Makes the hook at this path return the status without any effect. A null status restores normal behavior. */
    public synchronized void stubStatus(String path, @Nullable Integer status) {
        if (status == null) {
            stubbedStatuses.remove(path);
        } else {
            stubbedStatuses.put(path, status);
        }
    }

    public synchronized Set<String> activeNodes() {
        return Set.copyOf(active);
    }

    public synchronized boolean isFollowing(String node, String primary) {
        return primary.equals(upstreams.get(node));
    }

    /** Makes the node unresponsive. Fencing still works, because it is done externally. */
    public synchronized void crash(String node) {
        crashed.add(node);
    }

    /** Simulates a manual power-off that does not involve a hook. */
    public synchronized void powerOff(String node) {
        crashed.add(node);
        active.remove(node);
    }

    public synchronized void recover(String node) {
        crashed.remove(node);
    }

    /** Returns descriptions of all invariant violations. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    private synchronized int handle(HookServer.Call call) {
        String node = call.field("node");
        Integer status = stubbedStatuses.get(call.path());
        if (status != null) {
            return status;
        }
        if (!call.field("action").equals("FENCE") && crashed.contains(node)) {
            return 503;
        }
        FencingToken token = new FencingToken(Long.parseLong(call.field("epoch")), Long.parseLong(call.field("step")));
        if (token.compareTo(acceptedTokens.getOrDefault(node, token)) < 0) {
            return 409;
        }
        if (!call.field("action").equals("VERIFY")) {
            acceptedTokens.put(node, token);
        }
        switch (call.field("action")) {
            case "FENCE" -> active.remove(node);
            case "PROMOTE" -> {
                active.add(node);
                upstreams.remove(node);
                if (active.size() > 1) {
                    violations.add("multiple active nodes " + active + " after " + call);
                }
            }
            case "REJOIN" -> {
                active.remove(node);
                upstreams.put(node, call.field("primary"));
            }
            default -> {}
        }
        return 200;
    }

    @Override
    public void close() {
        server.close();
    }
}
