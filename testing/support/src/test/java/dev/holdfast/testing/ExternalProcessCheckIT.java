package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExternalProcessCheckIT {

    /** The check relies on a thread name, which a new JDK may change. */
    @Test
    void detectsAChildProcess() throws Exception {
        assertThat(new ProcessBuilder("true").start().waitFor()).isZero();
        assertThat(ExternalProcessCheck.hasStartedProcess()).isTrue();
    }
}
