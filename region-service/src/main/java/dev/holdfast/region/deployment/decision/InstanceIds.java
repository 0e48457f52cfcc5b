package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;

/** Builds and reads the IDs of instances and pods, which have the form {@code APPLICATION-RELEASE-SUFFIX}. */
public final class InstanceIds {

    private InstanceIds() {}

    /** @param suffix unique, and without a hyphen */
    public static NodeId of(ClusterId application, long release, String suffix) {
        return new NodeId(prefix(application, release) + suffix);
    }

    static boolean isOfRelease(NodeId instance, ClusterId application, long release) {
        return instance.value().startsWith(prefix(application, release));
    }

    /** Returns whether two IDs from {@link #of} have the same application and release. */
    public static boolean haveSameRelease(NodeId one, NodeId other) {
        return withoutSuffix(one).equals(withoutSuffix(other));
    }

    private static String withoutSuffix(NodeId instance) {
        return instance.value().substring(0, instance.value().lastIndexOf('-') + 1);
    }

    private static String prefix(ClusterId application, long release) {
        return application + "-" + release + "-";
    }
}
