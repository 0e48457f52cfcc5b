package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.endtoend.Http;
import dev.holdfast.endtoend.RunningQuickstart;
import java.io.IOException;

/** A fault injected under load into one of four nodes, or into all of them in turn. */
enum NodeFault {
    /** The process is killed. */
    KILL("killed and restarted"),
    /** The process is suspended, but its port still accepts connections. */
    FREEZE("frozen and thawed"),
    /** The node responds with 503 to everything except health checks. */
    FAILING("returns 503, passes health checks"),
    /** All nodes are restarted one at a time, using the procedure of the proxy under test. */
    RESTART("rolling restart");

    static final String NODE = "node-2";

    private final String description;

    NodeFault(String description) {
        this.description = description;
    }

    /** Returns the label used in the results table. */
    String description() {
        return description;
    }

    void inject(RunningQuickstart nodes, ProxyUnderTest proxy) throws IOException, InterruptedException {
        switch (this) {
            case KILL -> nodes.kill(NODE);
            case FREEZE -> nodes.freeze(NODE);
            case FAILING -> Http.post(nodes.node(NODE) + "/faults?status=503");
            case RESTART -> proxy.restartAll(nodes);
        }
    }

    void repair(RunningQuickstart nodes) throws IOException, InterruptedException {
        switch (this) {
            case KILL -> nodes.startProcess(NODE);
            case FREEZE -> nodes.thaw(NODE);
            case FAILING -> Http.post(nodes.node(NODE) + "/faults?status=none");
            case RESTART -> {}
        }
    }
}
