package dev.holdfast.gateway.http.accesslog;

import org.jspecify.annotations.Nullable;

/** The request line and host of a request. A part is null if it is missing or could not be parsed. */
record RequestSummary(
        @Nullable CharSequence method,
        @Nullable CharSequence host,
        @Nullable CharSequence target,
        @Nullable CharSequence protocol) {

    static final RequestSummary UNKNOWN = new RequestSummary(null, null, null, null);
}
