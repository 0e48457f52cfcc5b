package dev.holdfast.region.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends fuzzed documents to a service on any store, and records every incorrect response. The default seed is fixed;
 * {@code -Dholdfast.seed=N} selects another.
 */
public final class DocumentFuzzRunner {

    private static final Logger log = LoggerFactory.getLogger(DocumentFuzzRunner.class);

    private static final Set<String> KNOWN_CODES =
            Arrays.stream(ProblemCode.values()).map(ProblemCode::code).collect(Collectors.toUnmodifiableSet());

    /** These errors are not caused by the content of the document, so they name no field. */
    private static final Set<String> CODES_WITHOUT_FIELD = EnumSet.of(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                    ProblemCode.DOCUMENT_TOO_LARGE,
                    ProblemCode.CLUSTER_NOT_FOUND,
                    ProblemCode.NODE_NOT_FOUND,
                    ProblemCode.REGION_NOT_FOUND)
            .stream()
            .map(ProblemCode::code)
            .collect(Collectors.toUnmodifiableSet());

    private final List<String> failures = new ArrayList<>();

    private final JsonMapper json = HoldfastJson.jsonMapper();

    private final MockMvcTester mvc;

    private final ClusterStateStore store;

    private final long seed = Long.getLong("holdfast.seed", 1);

    public DocumentFuzzRunner(MockMvcTester mvc, ClusterStateStore store) {
        this.mvc = mvc;
        this.store = store;
        log.info("fuzzing documents with seed {}", seed);
    }

    /**
     * Sends the given number of documents and fails if any response was incorrect. Stops early after ten failures.
     *
     * @param restoreTopology declares the resources that the documents refer to
     * @return the count of each outcome: {@code accepted} or a problem code
     */
    public Map<String, Integer> send(int documents, Runnable restoreTopology) {
        DocumentFuzzer fuzzer = new DocumentFuzzer(new Random(seed));
        Map<String, Integer> outcomes = new TreeMap<>();
        restoreTopology.run();
        for (int i = 0; i < documents && failures.size() < 10; i++) {
            DocumentFuzzer.FuzzedRequest request = fuzzer.next();
            ClusterState before = store.read(ClusterStateReplica::readAll);
            MvcTestResult result = mvc.method(HttpMethod.valueOf(request.method()))
                    .uri(request.path())
                    .header("Authorization", "Bearer admin-token")
                    .contentType(request.mediaType())
                    .content(request.body())
                    .exchange();
            String outcome = "accepted";
            if (result.getUnresolvedException() != null) {
                recordFailure(i, request, "caused an exception in a filter: " + result.getUnresolvedException());
            } else if (result.getResponse().getStatus() >= 300) {
                outcome = checkProblem(i, request, result);
                if (!store.<ClusterState>read(ClusterStateReplica::readAll).equals(before)) {
                    recordFailure(i, request, "was rejected but changed the topology");
                }
            } else if (i % 10 == 0) {
                // Restore the topology periodically, so that accepted mutations do not accumulate.
                restoreTopology.run();
            }
            outcomes.merge(outcome, 1, Integer::sum);
        }
        assertThat(failures).isEmpty();
        return outcomes;
    }

    private String checkProblem(int number, DocumentFuzzer.FuzzedRequest request, MvcTestResult result) {
        String body = new String(result.getResponse().getContentAsByteArray(), UTF_8);
        int status = result.getResponse().getStatus();
        JsonNode problem = json.readTree(body);
        String code = problem.path("code").asString();
        if (status >= 500 || status < 400 || problem.path("status").asInt() != status) {
            recordFailure(number, request, "returned status " + status + " " + body);
        } else if (!"application/problem+json".equals(result.getResponse().getContentType())) {
            recordFailure(
                    number,
                    request,
                    "returned content type " + result.getResponse().getContentType());
        } else if (!KNOWN_CODES.contains(code)) {
            recordFailure(number, request, "returned an unknown problem code: " + body);
        } else if (!CODES_WITHOUT_FIELD.contains(code) && !hasFieldErrors(problem)) {
            recordFailure(number, request, "returned a problem without a field: " + body);
        } else if (Stream.of("tools.jackson", "java.", "Exception", "engine.v2").anyMatch(body::contains)) {
            recordFailure(number, request, "returned implementation details: " + body);
        }
        return code;
    }

    private static boolean hasFieldErrors(JsonNode problem) {
        return !problem.path("errors").isEmpty()
                && problem.path("errors").values().stream()
                        .allMatch(error -> !error.path("field").asString().isBlank()
                                && !error.path("message").asString().isBlank());
    }

    private void recordFailure(int number, DocumentFuzzer.FuzzedRequest request, String description) {
        String text = new String(request.body(), UTF_8);
        failures.add("document " + number + " of seed " + seed + " " + description + "\n" + request.method() + " "
                + request.path() + " " + request.mediaType() + "\n"
                + (text.length() > 2000 ? text.substring(0, 2000) + "…" : text));
    }
}
