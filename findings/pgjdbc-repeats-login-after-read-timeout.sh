#!/usr/bin/env bash
# pgjdbc 42.7.14.
#
# Expected: with socketTimeout=1, a login to a server that accepts connections but does not respond fails after one
# second. The modes prefer and allow make a second attempt only if the server rejects the first.
# Observed: both modes also make the second attempt after a read timeout, so the caller waits twice as long.
#   disable: 1 connection(s)
#   allow: 2 connection(s)
#   prefer: 2 connection(s)
#   require: 1 connection(s)
#
# Needs JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
cd "$work"
trap 'rm -rf "$work"' EXIT
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.postgresql:postgresql:42.7.14 \
  -DoutputDirectory=lib

cat >Login.java <<'END'
import java.net.*;
import java.sql.*;

public class Login {
    public static void main(String[] modes) throws Exception {
        for (String mode : modes) {
            try (var server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
                try {
                    DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.getLocalPort()
                            + "/db?socketTimeout=1&sslmode=" + mode, "user", "example");
                } catch (SQLException expected) {
                    System.out.println(mode + ": " + countConnections(server) + " connection(s)");
                }
            }
        }
    }

    static int countConnections(ServerSocket server) throws Exception {
        server.setSoTimeout(200);
        for (int count = 0; ; count++) {
            try {
                server.accept().close();
            } catch (SocketTimeoutException noMore) {
                return count;
            }
        }
    }
}
END
java -cp 'lib/*' Login.java disable allow prefer require | tee observed
diff observed <(printf '%s connection(s)\n' 'disable: 1' 'allow: 2' 'prefer: 2' 'require: 1')
