#!/usr/bin/env bash
# pgjdbc 42.7.14 and PgBouncer 1.18.0 (Debian 12).
#
# Expected: the admin console needs only the simple query protocol, so preferQueryMode=simple is enough to use it.
# Observed: the driver sends SET extra_float_digits while it connects, which the console rejects. Neither
# ignore_startup_parameters nor assumeMinServerVersion=12 helps. With replication=false and assumeMinServerVersion=9.1,
# the driver omits the statement.
#   simple: ERROR: SET failed
#   assume 12: ERROR: SET failed
#   replication=false: PgBouncer 1.18.0
#
# Needs root, JDK 17 or later, mvn and Debian's pgbouncer package. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
chmod 755 "$work"
cd "$work"
trap 'kill $(jobs -p) 2>/dev/null || true; rm -rf "$work"' EXIT

echo '"admin" ""' >users
cat >pgbouncer.ini <<END
[databases]
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = 6439
unix_socket_dir =
auth_type = trust
auth_file = users
admin_users = admin
ignore_startup_parameters = extra_float_digits
END
pgbouncer -u postgres pgbouncer.ini 2>pgbouncer.log &
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.postgresql:postgresql:42.7.14 \
  -DoutputDirectory=lib

cat >Console.java <<'END'
public class Console {
    public static void main(String[] arguments) {
        System.out.println("simple: " + version(""));
        System.out.println("assume 12: " + version("&assumeMinServerVersion=12"));
        System.out.println("replication=false: " + version("&assumeMinServerVersion=9.1&replication=false"));
    }

    static String version(String options) {
        String url = "jdbc:postgresql://127.0.0.1:6439/pgbouncer?user=admin&preferQueryMode=simple" + options;
        try (var connection = java.sql.DriverManager.getConnection(url)) {
            var row = connection.createStatement().executeQuery("SHOW VERSION");
            row.next();
            return row.getString(1);
        } catch (java.sql.SQLException e) {
            return e.getMessage();
        }
    }
}
END
java -cp 'lib/*' Console.java 2>driver.log | tee observed
diff observed - <<<$'simple: ERROR: SET failed\nassume 12: ERROR: SET failed\nreplication=false: PgBouncer 1.18.0'
