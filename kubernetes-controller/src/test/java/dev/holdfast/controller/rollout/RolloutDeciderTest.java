package dev.holdfast.controller.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.api.Progress;
import dev.holdfast.controller.rollout.PodState.Phase;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutDeciderTest {

    /** Each pod is its phase, with {@code *} if it is outdated and {@code !} if it cannot start. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            READY READY READY                 | 0    | true  | DONE
            READY* READY* READY*              | 0    | true  | replace 2
            READY* READY* READY*              | 2    | true  | replace 1
            READY READY READY*                | 2    | true  | replace 2
            READY* READY*                     | 7    | true  | replace 1
            READY* STARTING* READY*           | 0    | true  | WAITING
            READY* TERMINATING* READY*        | 0    | true  | WAITING
            READY* READY* MISSING             | 0    | true  | WAITING
            READY* READY* UNREADY             | 0    | true  | WAITING
            READY* READY* NOT_RUNNING!        | 0    | true  | FAILED
            READY* UNREADY* READY*            | 0    | true  | delete 1
            READY* UNREADY* TERMINATING*      | 0    | true  | WAITING
            READY* UNREADY* NOT_RUNNING!      | 0    | true  | FAILED
            NOT_RUNNING* READY* NOT_RUNNING!  | 0    | false | FAILED
            READY* UNREADY* READY*            | 0    | false | WAITING
            UNREADY* UNREADY* UNREADY*        | 0    | true  | WAITING
            UNREADY* UNREADY* UNREADY         |      | true  | delete 1
            UNREADY*                          | 0    | false | delete 0
            """)
    void replacesOnlyWhatTheQuorumCanSpare(String pods, @Nullable String primary, boolean steady, String expected) {
        List<PodState> states = parse(pods);
        Roles roles = new Roles(Optional.ofNullable(primary), steady, states.size() == 1);

        assertThat(describe(RolloutDecider.decide(states, () -> roles))).isEqualTo(expected);
    }

    @Test
    void repairsAPodThatCannotStartWithoutTheApi() {
        RolloutDecider.Step step = RolloutDecider.decide(parse("NOT_RUNNING*!"), () -> {
            throw new AssertionError("the API needs the store");
        });

        assertThat(describe(step)).isEqualTo("delete 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {running: {}}                             | True  | 0  | READY       |
            {running: {}}                             | False | 29 | STARTING    |
            {running: {}}                             | False | 30 | UNREADY     |
            {waiting: {reason: ContainerCreating}}    | False | 99 | NOT_RUNNING |
            {waiting: {reason: ErrImagePull, message: no such image}} | False | 0 | NOT_RUNNING | ErrImagePull: no such image
            {terminated: {exitCode: 1}}, lastState: {terminated: {exitCode: 1, message: wrong version}} | False | 0 | NOT_RUNNING | the container postgres exits with status 1: wrong version
            """)
    void readsThePhaseAndTheFailureOfAPod(
            String state, String ready, int seconds, Phase phase, @Nullable String failure) {
        Pod pod = new KubernetesSerialization().unmarshal("""
                metadata: {uid: a, resourceVersion: "1", labels: {controller-revision-hash: old}}
                spec: {containers: [{name: postgres}]}
                status:
                  conditions: [{type: Ready, status: "%s", lastTransitionTime: "1970-01-01T00:00:00Z"}]
                  containerStatuses: [{name: postgres, ready: false, state: %s}]
                """.formatted(ready, state), Pod.class);

        PodState read = PodState.of("db-0", "0", pod, "new", Instant.ofEpochSecond(seconds));

        assertThat(read.outdated()).isTrue();
        assertThat(read.phase()).isEqualTo(phase);
        assertThat(read.failure()).isEqualTo(Optional.ofNullable(failure));
    }

    private static List<PodState> parse(String pods) {
        List<PodState> states = new ArrayList<>();
        for (String pod : pods.split(" ", -1)) {
            String node = Integer.toString(states.size());
            Phase phase = Phase.valueOf(pod.replaceAll("[*!]", ""));
            Optional<String> failure = pod.contains("!") ? Optional.of("no image") : Optional.empty();
            states.add(
                    new PodState("db-" + node, node, "uid", "1", phase, pod.contains("*"), failure, Optional.empty()));
        }
        return states;
    }

    private static String describe(RolloutDecider.Step step) {
        return switch (step) {
            case RolloutDecider.Delete(PodState pod) -> "delete " + pod.node();
            case RolloutDecider.Replace(PodState pod) -> "replace " + pod.node();
            case RolloutDecider.Report(Progress progress) -> progress.state().name();
        };
    }
}
