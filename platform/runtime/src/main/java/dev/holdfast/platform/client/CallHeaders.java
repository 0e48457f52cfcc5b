package dev.holdfast.platform.client;

import java.util.Map;
import java.util.function.Supplier;
import org.springframework.http.client.ClientHttpRequestInterceptor;

/** Adds headers to a single call through an HTTP interface that has no parameters for them. */
public final class CallHeaders {

    private static final ScopedValue<Map<String, String>> HEADERS = ScopedValue.newInstance();

    private CallHeaders() {}

    /** Runs {@code call} and adds {@code headers} to all requests that this thread sends during it. */
    public static <R> R with(Map<String, String> headers, Supplier<R> call) {
        return ScopedValue.where(HEADERS, Map.copyOf(headers)).call(call::get);
    }

    /** Returns the headers of this thread's current call; empty outside a call. */
    public static Map<String, String> current() {
        return HEADERS.isBound() ? HEADERS.get() : Map.of();
    }

    /** Returns an interceptor that adds the current headers to a client's requests. */
    public static ClientHttpRequestInterceptor interceptor() {
        return (request, body, execution) -> {
            current().forEach(request.getHeaders()::set);
            return execution.execute(request, body);
        };
    }
}
