#!/usr/bin/env bash
# Flyway 12.4.0 and PostgreSQL 18.6.
#
# Expected: DDL is transactional in PostgreSQL, so a migration and its history row commit together.
# Observed: with the transactional advisory lock, they commit on separate connections. If the migration's commit is
# interrupted while it waits for a synchronous standby, the table exists without a history row, and every later run
# fails with SQLSTATE 42P07. With a session lock, there is one transaction, and the next run succeeds.
#   transactional lock true: first run 08006, history rows 0, second run 42P07
#   transactional lock false: first run 08006, history rows 1, second run ok
#
# Needs JDK 17 or later, mvn, micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
pg() { "${as_user[@]}" "$work/pg/bin/$1" "${@:2}"; }
sql() { pg psql -XAtq -h "$work" -p 5479 -U postgres -c "$1"; }
trap 'pg pg_ctl -s -D "$work/data" -m immediate stop || true; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
pg initdb -D data -U postgres -A trust --no-sync >/dev/null
pg pg_ctl -s -D data -l log -o "-p 5479 -k $work -c synchronous_standby_names=absent -c synchronous_commit=local" start

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>12.4.0</version>
    </dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.14</version></dependency>
  </dependencies>
</project>
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib

mkdir migrations
echo 'SET LOCAL synchronous_commit = on; CREATE TABLE orders (id integer);' >migrations/V1__orders.sql
cat >Migrate.java <<'END'
public class Migrate {
    public static void main(String[] arguments) {
        String result = "ok";
        try {
            org.flywaydb.core.Flyway.configure()
                    .configuration(java.util.Map.of("flyway.postgresql.transactional.lock", arguments[0]))
                    .dataSource("jdbc:postgresql://127.0.0.1:5479/postgres", "postgres", "")
                    .schemas("lock_" + arguments[0])
                    .locations("filesystem:migrations")
                    .load()
                    .migrate();
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (!(cause instanceof java.sql.SQLException)) {
                cause = cause.getCause();
            }
            result = ((java.sql.SQLException) cause).getSQLState();
        }
        System.out.println(result);
    }
}
END
migrate() { java -cp 'lib/*' Migrate.java "$1" 2>>flyway.log | tail -1; }

for lock in true false; do
  migrate $lock >first &
  for _ in $(seq 600); do
    [ -z "$(sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")" ] || break
    sleep 0.2
  done
  wait $!
  rows=$(sql "SELECT count(*) FROM lock_$lock.flyway_schema_history WHERE version = '1'")
  echo "transactional lock $lock: first run $(cat first), history rows $rows, second run $(migrate $lock)"
done | tee observed
diff observed - <<'END'
transactional lock true: first run 08006, history rows 0, second run 42P07
transactional lock false: first run 08006, history rows 1, second run ok
END
