package dev.holdfast.cli.output;

import java.io.PrintWriter;
import java.util.Optional;
import java.util.regex.Pattern;

/** Standard output for results, and standard error for progress, warnings and errors. Thread-safe. */
public final class Terminal {

    /** Responses quote text from monitored nodes, which must not be able to send escape sequences to a terminal. */
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    private final PrintWriter out;
    private final PrintWriter err;
    private volatile Optional<String> secret = Optional.empty();

    public Terminal(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    /** Masks the secret on standard error, in case an error page echoes the request. */
    public void mask(String secret) {
        this.secret = Optional.of(secret);
    }

    /** Prints text and a line break to standard output. */
    public void print(String text) {
        out.println(printable(text));
        out.flush();
    }

    /** Prints JSON or YAML, which has its own escapes, and a line break to standard output. */
    public void printDocument(String document) {
        out.println(document);
        out.flush();
    }

    /** Prints text and a line break to standard error. */
    public void note(String text) {
        err.println(printable(secret.map(value -> text.replace(value, "***")).orElse(text)));
        err.flush();
    }

    /** Returns whether a write to standard output has failed, as it does after the reader of a pipe has exited. */
    public boolean isClosed() {
        return out.checkError();
    }

    public PrintWriter out() {
        return out;
    }

    private static String printable(String text) {
        return CONTROL_CHARACTER.matcher(text).replaceAll("?");
    }
}
