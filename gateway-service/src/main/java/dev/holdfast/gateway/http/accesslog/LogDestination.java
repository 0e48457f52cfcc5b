package dev.holdfast.gateway.http.accesslog;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Receives the access log. Unlike Logback's appenders, it reports every failed write, so that losses can be counted. */
@FunctionalInterface
interface LogDestination {

    /** Opens an unbuffered stream for one flush. The caller closes it. */
    OutputStream open() throws IOException;

    static LogDestination standardOutput() {
        OutputStream output = new FileOutputStream(FileDescriptor.out) {
            @Override
            public void close() {
                // The descriptor belongs to the process.
            }
        };
        return () -> output;
    }
}
