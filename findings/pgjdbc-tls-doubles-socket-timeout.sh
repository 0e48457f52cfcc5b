#!/usr/bin/env bash
# pgjdbc 42.7.15, JDK 25, PostgreSQL 17.
#
# Expected: with socketTimeout=3, a statement that gets no response fails after three seconds, which bounds how long a
# client waits for a lost server.
# Observed: with TLS 1.3, the driver then closes the socket, which waits for the same time again. The caller gets the
# error only afterward.
#   no TLS: 1 timeout(s)
#   TLSv1.2: 1 timeout(s)
#   TLSv1.3: 2 timeout(s)
#
# Needs root, JDK 25, mvn, openssl and micromamba. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
chmod 755 "$work"
cd "$work"
as_owner() { runuser -u nobody -- "$@"; }
trap 'as_owner pg/bin/pg_ctl -s -D data -m immediate stop || true; rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=17
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.postgresql:postgresql:42.7.15 \
  -DoutputDirectory=lib

install -d -o nobody data
as_owner pg/bin/initdb -D data -U example -A trust >/dev/null
as_owner openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=example -keyout data/server.key -out data/server.crt 2>/dev/null
as_owner pg/bin/pg_ctl -s -D data -l data/log -o "-p 5439 -h 127.0.0.1 -k '' -c ssl=on" start

cat >Wait.java <<'END'
import java.sql.*;

void main(String[] mode) throws Exception {
    var connection = DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:5439/postgres?user=example&socketTimeout=3&sslmode=" + mode[0]);
    long start = System.nanoTime();
    try {
        connection.createStatement().execute("SELECT pg_sleep(20)");
    } catch (SQLException expected) {
        IO.println(Math.round((System.nanoTime() - start) / 3e9) + " timeout(s)");
    }
}
END
{
  echo "no TLS: $(java -cp 'lib/*' Wait.java disable)"
  for protocol in TLSv1.2 TLSv1.3; do
    echo "$protocol: $(java -cp 'lib/*' -Djdk.tls.client.protocols=$protocol Wait.java require)"
  done
} | tee observed
diff observed <(printf '%s timeout(s)\n' 'no TLS: 1' 'TLSv1.2: 1' 'TLSv1.3: 2')
