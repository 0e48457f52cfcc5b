#!/usr/bin/env bash
# pgjdbc 42.7.14.
#
# Expected: when loginTimeout expires, the driver closes the socket and the attempt ends.
# Observed: only the caller stops waiting. The attempt keeps its thread and socket, and continues the login when the
# server responds. A caller that retries therefore has several logins in progress. socketTimeout ends the attempt.
#   loginTimeout: the driver sent its password after the failure
#   socketTimeout: the driver closed the socket
#
# Needs JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
cd "$work"
trap 'rm -rf "$work"' EXIT
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.postgresql:postgresql:42.7.14 \
  -DoutputDirectory=lib

cat >Login.java <<'END'
import java.io.DataInputStream;
import java.net.*;
import java.sql.*;

public class Login {
    public static void main(String[] arguments) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            try {
                DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.getLocalPort()
                        + "/db?sslmode=disable&" + arguments[0] + "=3", "user", "example");
            } catch (SQLException expected) {
                Socket client = server.accept();
                client.setSoTimeout(10_000);
                var input = new DataInputStream(client.getInputStream());
                input.readNBytes(input.readInt() - 4); // StartupMessage
                client.getOutputStream().write(new byte[] {'R', 0, 0, 0, 8, 0, 0, 0, 3}); // Asks for the password.
                System.out.println(arguments[0] + ": the driver " + switch (input.read()) {
                    case 'p' -> "sent its password after the failure";
                    case -1 -> "closed the socket";
                    default -> "sent another message";
                });
            }
        }
    }
}
END
for option in loginTimeout socketTimeout; do java -cp 'lib/*' Login.java $option; done | tee observed
diff observed - <<<$'loginTimeout: the driver sent its password after the failure\nsocketTimeout: the driver closed the socket'
