package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gitea as a client of a database, with {@code sslmode=verify-full}.
 *
 * @param address the listener, as {@code HOST:PORT}
 * @param name of the role and its database
 * @param authority the file with the certificate authority
 */
record Gitea(String address, String name, String password, Path authority) {

    /** Creates its schema and a user. */
    void assertWorks(Shell shell, Path directory) throws Exception {
        Path settings = Files.writeString(directory.resolve("gitea.ini"), """
                I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
                [security]
                INSTALL_LOCK = true
                [database]
                DB_TYPE = postgres
                HOST = %s
                NAME = %s
                USER = %2$s
                PASSWD = %s
                SSL_MODE = verify-full
                """.formatted(address, name, password));
        String gitea = "PGSSLROOTCERT=%s gitea --work-path %s --config %s "
                .formatted(authority, directory.resolve("gitea"), settings);

        shell.run(gitea + "migrate");
        shell.run(gitea + "admin user create --username ada --random-password --email ada@example.org");

        assertThat(shell.run(gitea + "admin user list")).contains("ada@example.org");
    }
}
