package dev.holdfast.model.backup;

/** Builds POSIX shell code for archive scripts and recovery runbooks. */
public final class Shell {

    private Shell() {}

    /** Quotes the text as one word. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
