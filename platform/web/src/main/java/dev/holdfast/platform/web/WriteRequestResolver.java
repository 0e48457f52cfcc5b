package dev.holdfast.platform.web;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Builds a {@link WriteRequest} from the headers and query. A malformed value causes a problem that names the header.
 */
final class WriteRequestResolver implements HandlerMethodArgumentResolver {

    static final String DRY_RUN = "dryRun";

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == WriteRequest.class;
    }

    @Override
    public WriteRequest resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest webRequest,
            @Nullable WebDataBinderFactory binders) {
        HttpServletRequest request = (HttpServletRequest) webRequest.getNativeRequest();
        List<String> keys = headerValues(request, WriteRequest.IDEMPOTENCY_KEY_HEADER);
        if (keys.size() > 1) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST, WriteRequest.IDEMPOTENCY_KEY_HEADER, "must not be repeated");
        }
        return new WriteRequest(
                keys.stream().findFirst(),
                requestTarget(request),
                Preconditions.parse(
                        headerValues(request, HttpHeaders.IF_MATCH), headerValues(request, HttpHeaders.IF_NONE_MATCH)),
                parseDryRun(request.getParameter(DRY_RUN)));
    }

    private static String requestTarget(HttpServletRequest request) {
        String path = request.getMethod() + " " + request.getRequestURI();
        return request.getQueryString() == null ? path : path + "?" + request.getQueryString();
    }

    private static boolean parseDryRun(@Nullable String value) {
        if (value != null && !value.equals("true") && !value.equals("false")) {
            throw ProblemException.ofField(ProblemCode.MALFORMED_REQUEST, DRY_RUN, "must be true or false");
        }
        return "true".equals(value);
    }

    private static List<String> headerValues(HttpServletRequest request, String name) {
        return Collections.list(request.getHeaders(name));
    }
}
