package dev.holdfast.region.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.region.WithInMemoryStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

@WithInMemoryStore
@DirtiesContext
@SpringBootTest(
        properties = {
            "spring.main.cloud-platform=kubernetes",
            "KUBERNETES_SERVICE_HOST=127.0.0.1",
            "spring.cloud.kubernetes.client.master-url=https://127.0.0.1:1"
        })
@Tag("integration")
class PodStartupTest {

    @Test
    void startsWithoutSpringCloudAutoConfiguration(ApplicationContext context) {
        assertThat(context.getBeanDefinitionNames()).noneMatch(name -> name.contains("org.springframework.cloud"));
        assertThat(context.getBeanNamesForType(KubernetesClient.class)).isEmpty();
    }
}
