package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.process.Jvm;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ControlPlaneIT {

    /** Otherwise the two other services would wait for it, and no service manager would restart the process. */
    @Test
    void exitsIfOneServiceCannotStart() throws Exception {
        Shell.Result result = new Shell(Map.of(), Duration.ofMinutes(5))
                .attempt(Shell.quote(Jvm.executable()) + " @deploy/jvm/common.options @deploy/jvm/control.options"
                        + " -jar control-plane/target/control-plane.jar --server.port=0"
                        + " --holdfast.health.observer.declared=many");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("health-service could not start", "holdfast.health.observer.declared");
    }
}
