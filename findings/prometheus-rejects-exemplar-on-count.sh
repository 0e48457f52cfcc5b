#!/usr/bin/env bash
# Prometheus 2.42.0 (Debian 12) and 2.53.3 (Debian 13), with Micrometer 1.17.2 and the Prometheus Java client 1.7.0.
#
# Expected: Prometheus scrapes what Micrometer exposes with its default settings. At worst, it ignores an exemplar.
# Observed: once a timer has recorded a sampled trace, its _count series has an exemplar in the OpenMetrics format.
# Prometheus 2.42.0 then fails the whole scrape, although exemplar storage is disabled. 2.53.3 accepts it.
#   2.42.0: down metric name requests_seconds_count does not support exemplars
#   2.53.3: up
#
# Needs Debian 12 or later, JDK 17 or later, mvn, curl and python3. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
cd "$work"

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
for suite in bookworm trixie; do
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main"
done >sources.list
mkdir -p lists/partial
apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$work/lists"
  -o "Dir::Cache=$work" -o APT::Sandbox::User=root)
"${apt[@]}" update
for version in 2.42.0 2.53.3; do
  "${apt[@]}" download "prometheus=$version+*"
  dpkg -x "prometheus_$version"*.deb "$version"
done

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>1.17.2</version>
    </dependency>
  </dependencies>
</project>
END
cat >Target.java <<'END'
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.tracer.common.SpanContext;
import java.net.InetSocketAddress;
import java.time.Duration;

public class Target implements SpanContext {
    public String getCurrentTraceId() { return "0123456789abcdef0123456789abcdef"; }
    public String getCurrentSpanId() { return "0123456789abcdef"; }
    public boolean isCurrentSpanSampled() { return true; }
    public void markCurrentSpanAsExemplar() {}

    public static void main(String[] args) throws Exception {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), Clock.SYSTEM, new Target());
        meters.timer("requests").record(Duration.ofMillis(5));
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 5511), 0);
        server.createContext("/metrics", exchange -> {
            String type = "application/openmetrics-text; version=1.0.0; charset=utf-8";
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(200, 0);
            meters.scrape(exchange.getResponseBody(), type);
            exchange.close();
        });
        server.start();
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
ls lib/prometheus-metrics-core-1.7.0.jar >/dev/null
java -cp 'lib/*' Target.java &
curl -fs --retry 120 --retry-delay 1 --retry-connrefused http://127.0.0.1:5511/metrics | grep '_count .* # {'

echo 'scrape_configs: [{job_name: java, scrape_interval: 2s, static_configs: [{targets: ["127.0.0.1:5511"]}]}]' >config.yaml
for version in 2.42.0 2.53.3; do
  "$version/usr/bin/prometheus" --config.file=config.yaml --storage.tsdb.path="$version/data" \
    --web.listen-address=127.0.0.1:5512 2>"$version/log" &
  for _ in $(seq 120); do
    sleep 1
    target=$(curl -fs http://127.0.0.1:5512/api/v1/targets) || continue
    [[ ! $target =~ \"health\":\"(up|down)\" ]] || break
  done
  kill $!
  wait $!
  python3 -c '
import json, sys
target = json.load(sys.stdin)["data"]["activeTargets"][0]
print(" ".join([sys.argv[1] + ":", target["health"], target["lastError"]]).strip())' "$version" <<<"$target" | tee -a observed
done
diff observed - <<<$'2.42.0: down metric name requests_seconds_count does not support exemplars\n2.53.3: up'
