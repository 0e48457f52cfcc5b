package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.GuidePage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/getting-started/kubernetes.md that need no cloud account, with the test's images. */
@Tag("system")
class HelmGuideIT {

    @Test
    void installsDeclaresAndUninstalls(@TempDir Path directory) throws Exception {
        GuidePage page = GuidePage.read("getting-started/kubernetes");
        TestNamespace namespace = TestNamespace.create("guide");
        try {
            String registry = namespace.shell().run("echo $HOLDFAST_TEST_REGISTRY");
            Path values = directory.resolve("my-values.yaml");
            Files.writeString(
                    values,
                    page.section("Declare clusters")
                            .blocks("yaml")
                            .getFirst()
                            .replace("registry.example.com/holdfast", registry)
                            .replace("namespace: default", "namespace: " + namespace.name())
                            .replace("[default]", "[" + namespace.name() + "]"));
            String script = page.blocks("sh").getFirst() + page.script("Declare clusters", "Uninstall");

            String output = namespace
                    .shell()
                    .runBash(script.replaceAll("deploy/build-images .*", "")
                            .replace("registry.example.com/holdfast", registry)
                            .replace("-n holdfast", "-n " + namespace.name())
                            .replace("my-values.yaml", values.toString()));

            assertThat(output)
                    .contains("ok: GET /api/v1/regions/default", "cluster/orders", "cluster/shop", "is in effect");
            assertThat(namespace.kubectl("get pvc -o name")).isEmpty();
        } finally {
            namespace.delete();
        }
    }
}
