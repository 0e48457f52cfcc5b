package dev.holdfast.platform.web;

import java.io.IOException;

/** Indicates that a request body exceeded the limit while it was being read. */
final class BodyTooLargeException extends IOException {

    private static final long serialVersionUID = 1L;

    BodyTooLargeException(long limit) {
        super("the body is larger than " + limit + " bytes");
    }
}
