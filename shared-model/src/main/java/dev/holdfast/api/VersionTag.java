package dev.holdfast.api;

import dev.holdfast.model.id.Revision;

/** Formats a version for the {@code ETag} and {@code If-Match} headers. */
public final class VersionTag {

    private VersionTag() {}

    /** Returns the version in quotes, such as {@code "42"}. */
    public static String of(Revision version) {
        return "\"" + version + "\"";
    }
}
