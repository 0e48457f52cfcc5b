package dev.holdfast.agent.artifact;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a file over HTTP, with limits on size and time.
 *
 * @param maximumSize in bytes
 * @param timeout for the whole download
 */
public record HttpDownloader(long maximumSize, Duration timeout) {

    /** A reachable server accepts a connection much sooner. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final int OK = 200;

    /** Downloads the URL. Follows redirects, except from HTTPS to HTTP. A failure may leave a partial file. */
    void download(Path file, URI url) throws ArtifactException, InterruptedException {
        // Each download has its own client, so that shutting it down aborts a request that hangs.
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(CONNECT_TIMEOUT)
                .build()) {
            try {
                http.sendAsync(HttpRequest.newBuilder(url).build(), response -> bodySubscriber(response, file))
                        .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                http.shutdownNow();
            }
        } catch (TimeoutException e) {
            throw new ArtifactException(
                    "download of " + redactedUrl(url) + " timed out after " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new ArtifactException("cannot download " + redactedUrl(url) + ": " + firstMessage(e.getCause()), e);
        }
    }

    /** Validates the response headers. An exception aborts the exchange. */
    private BodySubscriber<Path> bodySubscriber(HttpResponse.ResponseInfo response, Path file) {
        long size = response.headers().firstValueAsLong("Content-Length").orElse(0);
        if (response.statusCode() != OK) {
            throw rejectedException("the server returned status " + response.statusCode());
        }
        if (size > maximumSize) {
            throw rejectedException("the size of " + size + " bytes exceeds the limit of " + maximumSize
                    + " (holdfast.agent.maximum-artifact-size)");
        }
        long usable = usableSpace(file);
        if (size > usable) {
            throw rejectedException(
                    "the artifact needs " + size + " bytes, but only " + usable + " are free in " + file.getParent());
        }
        return BodySubscribers.limiting(BodySubscribers.ofFile(file), maximumSize);
    }

    private static long usableSpace(Path file) {
        try {
            return Files.getFileStore(file).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private static UncheckedIOException rejectedException(String reason) {
        return new UncheckedIOException(reason, new IOException(reason));
    }

    /** Returns the URL without the parts that may contain secrets. */
    static String redactedUrl(URI url) {
        return url.getScheme() + "://" + url.getHost() + url.getPath();
    }

    /** Returns the first message in the cause chain, or the exception's class name if there is none. */
    private static String firstMessage(@Nullable Throwable failure) {
        String reason = "unknown error";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null) {
                return cause.getMessage();
            }
            reason = cause.getClass().getSimpleName();
        }
        return reason;
    }
}
