#!/usr/bin/env bash
# HikariCP 7.0.2, pgjdbc 42.7.14 and PostgreSQL 15 (Debian 12).
#
# Expected: a pool that loses a connection while it sets it up, as in a failover, opens another one.
# Observed: if the first connection is lost while the pool reads the default isolation level, the pool never reads it
# again. It sets the level -1 on every later connection, which the driver rejects. A configured level avoids that.
#   default: Transaction isolation level -1 not supported.
#   TRANSACTION_READ_COMMITTED: connected
#
# Needs root, JDK 17 or later, mvn and Debian's postgresql package. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
chown postgres "$work"
cd "$work"
bin=/usr/lib/postgresql/15/bin
trap 'runuser -u postgres -- $bin/pg_ctl -s -D data stop || true; rm -rf "$work"' EXIT
runuser -u postgres -- $bin/initdb -A trust data >/dev/null
runuser -u postgres -- $bin/pg_ctl -s -D data -l server.log -o "-p 6441 -k $work" start
for artifact in com.zaxxer:HikariCP:7.0.2 org.postgresql:postgresql:42.7.14 org.slf4j:slf4j-api:2.0.17; do
  mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy "-Dartifact=$artifact" -DoutputDirectory=lib
done

cat >Pool.java <<'END'
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.*;
import java.sql.*;
import org.postgresql.ds.PGSimpleDataSource;

public class Pool {
    static class LosesFirstConnection extends PGSimpleDataSource {
        boolean lost;

        @Override
        public Connection getConnection() throws SQLException {
            Connection real = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:6441/postgres?user=postgres");
            InvocationHandler handler = (proxy, method, arguments) -> {
                if (!lost && method.getName().equals("getTransactionIsolation")) {
                    lost = true;
                    real.close();
                }
                try {
                    return method.invoke(real, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            };
            return (Connection) Proxy.newProxyInstance(Pool.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
        }
    }

    public static void main(String[] levels) {
        for (String level : levels) {
            try (var pool = new HikariDataSource()) {
                pool.setDataSource(new LosesFirstConnection());
                pool.setInitializationFailTimeout(-1);
                pool.setConnectionTimeout(3000);
                pool.setTransactionIsolation(level.equals("default") ? null : level);
                pool.getConnection().close();
                System.out.println(level + ": connected");
            } catch (SQLException e) {
                Throwable cause = e;
                while (cause.getCause() != null) {
                    cause = cause.getCause();
                }
                System.out.println(level + ": " + cause.getMessage());
            }
        }
    }
}
END
java -cp 'lib/*' Pool.java default TRANSACTION_READ_COMMITTED 2>/dev/null | tee observed
diff observed - <<'END'
default: Transaction isolation level -1 not supported.
TRANSACTION_READ_COMMITTED: connected
END
