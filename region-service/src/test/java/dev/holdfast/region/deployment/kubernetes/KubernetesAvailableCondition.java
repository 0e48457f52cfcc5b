package dev.holdfast.region.deployment.kubernetes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips tests, with installation instructions, if the Kubernetes binaries are missing. In CI the tests run and fail
 * instead.
 */
public final class KubernetesAvailableCondition implements ExecutionCondition {

    private static final String SKIP_REASON = "Kubernetes deployment tests require kube-apiserver, "
            + "kube-controller-manager and etcd on the PATH; run 'conda create -p DIR -c"
            + " conda-forge kubernetes-server etcd' and add DIR/bin to the PATH";

    static Optional<Path> findExecutable(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean all = Stream.of("etcd", "kube-apiserver", "kube-controller-manager")
                .allMatch(name -> findExecutable(name).isPresent());
        if ("true".equals(System.getenv("CI")) || all) {
            return ConditionEvaluationResult.enabled("runs against a real Kubernetes API");
        }
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + SKIP_REASON);
        return ConditionEvaluationResult.disabled(SKIP_REASON);
    }
}
