package dev.holdfast.agent.process;

/** Builds POSIX shell code. */
public final class Shell {

    private Shell() {}

    /** Quotes the text as one word. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
