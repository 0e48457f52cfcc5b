package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.api.VisibleText;
import dev.holdfast.model.health.ProbeOutcome;

/** The outcome of a check and a description of the evidence. */
record ProbeOutput(ProbeOutcome outcome, String detail) {

    /** Maximum length of an excerpt from a node's response. */
    private static final int MAX_QUOTED_LENGTH = 100;

    /** Sanitizes the detail, because failures quote received data that the store cannot always hold. */
    ProbeOutput {
        detail = VisibleText.sanitize(detail, detail.length());
    }

    static ProbeOutput success(String detail) {
        return new ProbeOutput(ProbeOutcome.SUCCESS, detail);
    }

    static ProbeOutput unexpected(String detail) {
        return new ProbeOutput(ProbeOutcome.UNEXPECTED_RESPONSE, detail);
    }

    /** Returns a quoted, printable prefix of the received data. */
    static String quoteExcerpt(String received) {
        String prefix = received.substring(0, Math.min(received.length(), MAX_QUOTED_LENGTH));
        return '"' + prefix.replaceAll("[^ -~]+", " ").strip() + '"';
    }

    static String quoteExcerpt(byte[] received) {
        return quoteExcerpt(new String(received, 0, Math.min(received.length, MAX_QUOTED_LENGTH), UTF_8));
    }
}
