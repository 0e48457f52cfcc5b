package dev.holdfast.gateway.http.accesslog;

import org.jspecify.annotations.Nullable;

/** Parses the {@code traceparent} header (W3C Trace Context, section 3.2). */
final class TraceParent {

    private static final int LENGTH = 55;
    private static final int TRACE_ID = 3;
    private static final int PARENT_ID = 36;
    private static final int FLAGS = 53;
    private static final String ZERO_TRACE_ID = "0".repeat(32);
    private static final String ZERO_PARENT_ID = "0".repeat(16);

    private TraceParent() {}

    /** Returns the 32 hexadecimal digits of the trace ID, or null if the header is missing or invalid. */
    static @Nullable String traceId(@Nullable String header) {
        if (header == null || header.length() < LENGTH || header.startsWith("ff")) {
            return null;
        }
        // Only later versions may append fields.
        if (header.length() > LENGTH && (header.startsWith("00") || header.charAt(LENGTH) != '-')) {
            return null;
        }
        for (int i = 0; i < LENGTH; i++) {
            char c = header.charAt(i);
            boolean separator = i == TRACE_ID - 1 || i == PARENT_ID - 1 || i == FLAGS - 1;
            boolean valid = separator ? c == '-' : ((c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
            if (!valid) {
                return null;
            }
        }
        return header.startsWith(ZERO_TRACE_ID, TRACE_ID) || header.startsWith(ZERO_PARENT_ID, PARENT_ID)
                ? null
                : header.substring(TRACE_ID, PARENT_ID - 1);
    }
}
