package dev.holdfast.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.model.postgres.NodeProblem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemRegistryTest {

    private long now;
    private final ProblemRegistry problems = new ProblemRegistry(() -> now);

    @Test
    void reportsFailedTaskUntilItSucceeds() {
        problems.run("rotate the log", () -> {
            throw new PostgresException("disk full");
        });
        assertThat(problems.current())
                .containsExactly(new NodeProblem(NodeProblem.Type.TASK_FAILING, "cannot rotate the log: disk full"));

        problems.run("rotate the log", () -> {});
        assertThat(problems.current()).isEmpty();
    }

    /** A diagnosis lists a problem once only if its risk, which is one line, has the words of its condition. */
    @Test
    void reportsTheOutputOfAProgramAsOneLine() {
        problems.recordFailure("archive WAL", "P00  ERROR: exists\n\tHINT: compare");

        assertThat(problems.current())
                .extracting(NodeProblem::description)
                .containsExactly("cannot archive WAL: P00 ERROR: exists HINT: compare");
    }

    @Test
    void expiresFailuresButNotFindings() {
        NodeProblem finding = new NodeProblem(NodeProblem.Type.MISCONFIGURED, "has a typo");
        problems.update("check", List.of(finding));
        problems.recordFailure("start the standby", "no data");

        now += Duration.ofSeconds(29).toNanos();
        assertThat(problems.current()).hasSize(2);
        now += Duration.ofSeconds(1).toNanos();
        assertThat(problems.current()).containsExactly(finding);
    }
}
