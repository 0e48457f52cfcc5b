package dev.holdfast.platform.web;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.api.problem.ProblemCode;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.filter.OncePerRequestFilter;

/** Rejects request bodies above the limit: immediately if the length is declared, and otherwise while reading. */
final class BodyLimitFilter extends OncePerRequestFilter {

    /** A cluster of 5,000 nodes takes about 0.6 MiB. */
    static final long MAX_BODY_BYTES = 1024L * 1024;

    private final ProblemWriter problems;

    BodyLimitFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        long limit = limitOf(request);
        if (request.getContentLengthLong() > limit) {
            problems.write(response, ProblemCode.DOCUMENT_TOO_LARGE, tooLargeMessage(limit));
            return;
        }
        chain.doFilter(new LimitedRequest(request), response);
    }

    private static long limitOf(HttpServletRequest request) {
        return ControlPlaneSnapshots.PATH.equals(request.getRequestURI())
                ? ControlPlaneSnapshots.MAX_BYTES
                : MAX_BODY_BYTES;
    }

    private static String tooLargeMessage(long limit) {
        return "The request body must not exceed " + limit + " bytes."
                + (limit == MAX_BODY_BYTES ? " Declare large clusters node by node." : "");
    }

    private static final class LimitedRequest extends HttpServletRequestWrapper {

        LimitedRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            return new LimitedStream(super.getInputStream(), limitOf(this));
        }
    }

    private static final class LimitedStream extends ServletInputStream {

        private final ServletInputStream body;
        private final long limit;
        private long read;

        LimitedStream(ServletInputStream body, long limit) {
            this.body = body;
            this.limit = limit;
        }

        @Override
        public int read() throws IOException {
            int next = body.read();
            countBytes(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = body.read(into, offset, length);
            countBytes(Math.max(count, 0));
            return count;
        }

        private void countBytes(int bytes) throws IOException {
            read += bytes;
            if (read > limit) {
                throw new BodyTooLargeException(limit);
            }
        }

        @Override
        public boolean isFinished() {
            return body.isFinished();
        }

        @Override
        public boolean isReady() {
            return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            body.setReadListener(listener);
        }
    }

    /** Indicates that a request body exceeded the limit while it was being read. */
    static final class BodyTooLargeException extends IOException {

        private static final long serialVersionUID = 1L;

        BodyTooLargeException(long limit) {
            super(tooLargeMessage(limit));
        }
    }
}
