package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the entrypoint of the node-agent image in private namespaces, as a user that /etc/passwd does not have. */
@Tag("system")
class ImageEntrypointIT {

    private static final String SETUP = """
            exec 3<deploy/images/holdfast-postgres
            mount -t tmpfs tmpfs /var/lib
            mount -t tmpfs tmpfs /tmp
            cat <&3 >/tmp/entrypoint
            echo secret >/tmp/password
            chmod 644 /tmp/entrypoint /tmp/password
            install -d -o 1000870000 /var/lib/holdfast
            ip link set lo up
            cd /
            export PATH="$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH"
            export PGDATA=/var/lib/holdfast/pgdata PGHOST=/tmp PGUSER=holdfast PGDATABASE=holdfast
            as="setpriv --reuid 1000870000 --regid 0 --clear-groups"
            """;

    private final Shell shell = new Shell(Map.of());

    @TempDir
    private Path directory;

    @BeforeEach
    void requireTools() throws Exception {
        shell.require(
                "unshare -mn true && ls /usr/lib/postgresql/*/bin/initdb /usr/lib/*/libnss_wrapper.so",
                "Run as root on Linux, after apt-get install postgresql libnss-wrapper iproute2");
    }

    /** Every process ends with the script, which is process 1 of its namespace. */
    private Shell.Result run(String commands) throws Exception {
        Path script = Files.writeString(directory.resolve("script"), SETUP + commands);
        return shell.attempt("timeout -s KILL 60 unshare -mnpi --kill-child --mount-proc bash -e " + script);
    }

    @Test
    void runsTheStoreAsAnyUser() throws Exception {
        Shell.Result result = run("""
                $as bash /tmp/entrypoint store /tmp/password >&2 &
                until pg_isready -q; do kill -0 $!; sleep 0.1; done
                $as psql -XAtc 'SELECT current_user'
                """);

        assertThat(result.output()).as(result.errors()).isEqualTo("holdfast");
    }

    @Test
    void rejectsDataOfAnotherMajorVersionOrUser() throws Exception {
        Shell.Result result = run("""
                REQUIRED_PG_MAJOR=12 $as bash /tmp/entrypoint agent || echo $?
                mkdir $PGDATA
                echo 13 >$PGDATA/PG_VERSION
                $as bash /tmp/entrypoint agent || echo $?
                chown -R 1000870000 $PGDATA
                $as bash /tmp/entrypoint agent || echo $?
                """);

        assertThat(result.output().lines()).containsExactly("1", "1", "1");
        assertThat(result.errors())
                .contains("version 12 is required", "belongs to user ID 0", "has the data of PostgreSQL 13");
    }
}
