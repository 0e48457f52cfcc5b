package dev.holdfast.benchmarks.release;

import dev.holdfast.endtoend.HostAgents;
import dev.holdfast.quickstart.process.Jvm;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What is wrong with a release. All of them pass their health checks. */
enum Defect {
    /** The release is good, but another server listens on the port of its first instance. */
    FOREIGN_PORT,
    /** Every request gets status 500. */
    ERRORS,
    /** Every request gets status 404. */
    NOT_FOUND,
    /** Every call ends with the gRPC status INTERNAL. */
    GRPC_ERRORS,
    /** Every response takes 2 s. */
    SLOW,
    /** The process exits after a minute. */
    CRASH;

    /** Returns the cluster's declaration, without routes. */
    Map<String, Object> cluster() {
        return this == GRPC_ERRORS
                ? Map.of("protocol", "H2C", "check", Map.of("type", "TCP"))
                : Map.of("check", Map.of("type", "HTTP", "path", "/health"));
    }

    /** Returns a release of the same application without the defect. */
    ObjectNode goodRelease(HostAgents hosts) throws IOException {
        ObjectNode release = (ObjectNode) JsonMapper.shared().readTree(hosts.release("good", 200));
        if (this == GRPC_ERRORS) {
            release.putArray("command")
                    .add(Jvm.executable())
                    .add("-Xmx48m")
                    .add("-XX:+UseSerialGC")
                    .add("-XX:TieredStopAtLevel=1")
                    .add("-cp")
                    .add(System.getProperty("java.class.path"))
                    .add(GrpcServer.class.getName());
        }
        return release;
    }

    ObjectNode badRelease(HostAgents hosts) throws IOException {
        ObjectNode release = goodRelease(hosts).put("version", "bad");
        ObjectNode environment = release.withObjectProperty("environment");
        switch (this) {
            case FOREIGN_PORT -> {}
            case ERRORS -> environment.put("FAULT", "500");
            case NOT_FOUND -> environment.put("FAULT", "404");
            case GRPC_ERRORS -> environment.put("GRPC_STATUS", "13");
            case SLOW -> environment.put("DELAY_MILLIS", "2000");
            case CRASH -> release.withArrayProperty("command").insert(0, "60").insert(0, "timeout");
        }
        return release;
    }
}
