package dev.holdfast.region.deployment.kubernetes;

import com.marcnuri.helm.Helm;
import dev.holdfast.region.deployment.model.Chart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Downloads and renders Helm charts in the background, and caches the results. Never blocks the caller. */
final class HelmChartRenderer {

    /** Applies to the entire download. */
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(30);

    /** Delay before a failed download or rendering is retried. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** Packaged charts are usually a few kilobytes, and Kubernetes itself stores none above 1 MB. */
    private static final int MAX_SIZE = 10_000_000;

    private final Executor executor;
    private final LongSupplier nanoClock;
    private final HttpClient client = HttpClient.newBuilder()
            .connectTimeout(DOWNLOAD_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final KubernetesSerialization serialization = new KubernetesSerialization();
    private final Map<RenderKey, RenderResult> results = new ConcurrentHashMap<>();
    private final Set<RenderKey> inFlight = ConcurrentHashMap.newKeySet();

    /** A chart with its release name and namespace. */
    private record RenderKey(Chart chart, String name, String namespace) {}

    /** The result of one rendering; {@code error} is empty on success. */
    private record RenderResult(List<HasMetadata> objects, String error, long completedAtNanos) {}

    HelmChartRenderer(Executor executor, LongSupplier nanoClock) {
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /**
     * Returns the objects of the chart for the given release name, excluding Helm hooks; empty until rendering has
     * finished.
     *
     * @throws UndeployableReleaseException if the chart cannot be downloaded or rendered
     */
    Optional<List<HasMetadata>> render(Chart chart, String name, String namespace) {
        RenderKey key = new RenderKey(chart, name, namespace);
        RenderResult cached = results.get(key);
        boolean isDue = cached == null
                || (!cached.error().isEmpty()
                        && nanoClock.getAsLong() - cached.completedAtNanos() - RETRY_DELAY.toNanos() > 0);
        if (isDue && inFlight.add(key)) {
            executor.execute(() -> {
                try {
                    results.put(key, tryRender(key));
                } finally {
                    inFlight.remove(key);
                }
            });
            cached = results.get(key);
        }
        if (cached == null) {
            return Optional.empty();
        }
        if (!cached.error().isEmpty()) {
            throw new UndeployableReleaseException(cached.error());
        }
        return Optional.of(cached.objects());
    }

    /** Evicts all other charts from the cache. */
    void retainOnly(Collection<Chart> charts) {
        results.keySet().removeIf(key -> !charts.contains(key.chart()));
    }

    private RenderResult tryRender(RenderKey key) {
        String url = key.chart().archive().withMaskedSecrets().url().toString();
        try {
            return new RenderResult(render(key, download(key.chart())), "", nanoClock.getAsLong());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new RenderResult(List.of(), "interrupted", nanoClock.getAsLong());
        } catch (IOException | ExecutionException | TimeoutException e) {
            return new RenderResult(List.of(), "failed to download chart " + url + ": " + e, nanoClock.getAsLong());
        } catch (RuntimeException | LinkageError e) {
            // The Helm library and the manifest parser throw many exception types on untrusted input.
            return new RenderResult(
                    List.of(), "failed to render chart " + url + ": " + e.getMessage(), nanoClock.getAsLong());
        }
    }

    private List<HasMetadata> render(RenderKey key, byte[] archive) throws IOException {
        Path directory = Files.createTempDirectory("chart");
        Path file = directory.resolve("chart.tgz");
        Path values = directory.resolve("values.yaml");
        try {
            Files.write(file, archive);
            Files.writeString(values, serialization.asYaml(key.chart().values()));
            String manifests = new Helm(file)
                    .template()
                    .withName(key.name())
                    .withNamespace(key.namespace())
                    .withValuesFile(values)
                    .call();
            return parseManifests(manifests).stream()
                    .filter(HelmChartRenderer::isNotHelmHook)
                    .toList();
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(values);
            Files.delete(directory);
        }
    }

    private static boolean isNotHelmHook(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null || !annotations.containsKey("helm.sh/hook");
    }

    private List<HasMetadata> parseManifests(String manifests) {
        Object read = serialization.unmarshal(manifests);
        return switch (read) {
            case KubernetesResourceList<?> list -> List.copyOf(list.getItems());
            case Collection<?> many ->
                many.stream().map(HasMetadata.class::cast).toList();
            case HasMetadata one -> List.of(one);
            case null, default -> throw new IllegalArgumentException("the chart contains no Kubernetes objects");
        };
    }

    private byte[] download(Chart chart)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        HttpResponse<byte[]> response = client.sendAsync(
                        HttpRequest.newBuilder(chart.archive().url()).build(),
                        BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_SIZE))
                .get(DOWNLOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("unexpected HTTP status " + response.statusCode());
        }
        try {
            String digest = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(response.body()));
            if (!digest.equals(chart.archive().sha256())) {
                throw new IOException("SHA-256 checksum mismatch (got " + digest + ")");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
        return response.body();
    }
}
