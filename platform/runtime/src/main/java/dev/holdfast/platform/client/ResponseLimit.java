package dev.holdfast.platform.client;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Fails the reading of a response that is too large, because a team can declare any server as an agent.
 *
 * @param perLine whether the limit applies to each line of a successful response, which is a stream
 */
record ResponseLimit(int maxBytes, boolean perLine) implements ClientHttpRequestInterceptor {

    /** Reports are read all the time, from all agents at once. */
    static final int MAX_REPORT_BYTES = 2 << 20;

    /** The largest responses list the contents of a backup repository. */
    private static final int MAX_BYTES = 16 << 20;

    static ResponseLimit of(Class<?> api) {
        boolean isStream = api == AgentStreamApi.class;
        return new ResponseLimit(isStream || api == AgentApi.class ? MAX_REPORT_BYTES : MAX_BYTES, isStream);
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        ClientHttpResponse response = execution.execute(request, body);
        boolean isStream = perLine && response.getStatusCode().is2xxSuccessful();
        return new LimitedResponse(response, new LimitedBody(response.getBody(), maxBytes, isStream));
    }

    private record LimitedResponse(ClientHttpResponse response, InputStream body) implements ClientHttpResponse {

        @Override
        public HttpStatusCode getStatusCode() throws IOException {
            return response.getStatusCode();
        }

        @Override
        public String getStatusText() throws IOException {
            return response.getStatusText();
        }

        @Override
        public HttpHeaders getHeaders() {
            return response.getHeaders();
        }

        @Override
        public InputStream getBody() {
            return body;
        }

        @Override
        public void close() {
            response.close();
        }
    }

    private static final class LimitedBody extends FilterInputStream {

        private final int maxBytes;
        private final boolean perLine;
        private int count;

        LimitedBody(InputStream body, int maxBytes, boolean perLine) {
            super(body);
            this.maxBytes = maxBytes;
            this.perLine = perLine;
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            count(next);
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = super.read(buffer, offset, length);
            for (int i = 0; i < read; i++) {
                count(buffer[offset + i]);
            }
            return read;
        }

        private void count(int next) throws IOException {
            count = perLine && next == '\n' ? 0 : count + 1;
            if (count > maxBytes) {
                close();
                throw new IOException("the agent's response exceeds " + maxBytes + " bytes");
            }
        }
    }
}
