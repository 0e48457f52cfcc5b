package dev.holdfast.api;

/** The endpoint for control-plane snapshots, which has its own access rule and size limit. */
public final class ControlPlaneSnapshots {

    public static final String PATH = "/api/v1/snapshots/control-plane";

    /** The maximum size of a snapshot, both compressed and uncompressed. */
    public static final int MAX_BYTES = 32 * 1024 * 1024;

    private ControlPlaneSnapshots() {}
}
