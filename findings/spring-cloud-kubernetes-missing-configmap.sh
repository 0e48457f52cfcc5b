#!/usr/bin/env bash
# Spring Cloud Kubernetes 5.0.5 (Fabric8 7.4.0, Spring Boot 4.1.2, kube-apiserver 1.34.3).
#
# Expected: a non-optional `spring.config.import=kubernetes:` with fail-fast=true stops the application if the named
# ConfigMap does not exist, as a missing file does.
# Observed: the application starts on its defaults, so a misspelled name goes unnoticed.
#   present: greeting=imported
#   missing: greeting=default
#
# Needs JDK 17 or later, mvn, micromamba, curl and openssl. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill -KILL; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/tools" -c conda-forge kubernetes-server=1.34.3 etcd=3.4.16 >/dev/null
openssl genrsa -out key 2048 2>/dev/null
token=$(openssl rand -hex 16) server=https://127.0.0.1:16443 etcd=http://127.0.0.1:12379
echo "$token,admin,admin,system:masters" >tokens
tools/bin/etcd --{listen,advertise}-client-urls=$etcd --listen-peer-urls=http://127.0.0.1:12380 &>etcd.log &
tools/bin/kube-apiserver --etcd-servers=$etcd --{bind,advertise}-address=127.0.0.1 --secure-port=16443 --cert-dir=. \
  --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-{key,signing-key}-file=key \
  --service-account-issuer=test &>apiserver.log &

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.1.2</version>
  </parent>
  <artifactId>finding</artifactId>
  <dependencyManagement><dependencies><dependency>
    <groupId>io.fabric8</groupId><artifactId>kubernetes-client-bom</artifactId><version>7.4.0</version>
    <type>pom</type><scope>import</scope>
  </dependency></dependencies></dependencyManagement>
  <properties><netty.version>4.2.18.Final</netty.version></properties>
  <dependencies><dependency>
    <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-kubernetes-fabric8-config</artifactId>
    <version>5.0.5</version>
  </dependency></dependencies>
</project>
END
cat >App.java <<'END'
public class App {
    public static void main(String[] args) {
        var environment = org.springframework.boot.SpringApplication.run(App.class, args).getEnvironment();
        System.out.println("greeting=" + environment.getProperty("greeting", "default"));
        System.exit(0);
    }
}
END
mvn -B -q dependency:copy-dependencies -DoutputDirectory=lib
javac -proc:none -cp 'lib/*' App.java
curl -kfs -o /dev/null --retry 60 --retry-delay 1 --retry-all-errors -H "Authorization: Bearer $token" \
  --json '{"metadata": {"name": "present"}, "data": {"greeting": "imported"}}' $server/api/v1/namespaces/default/configmaps

for name in present missing; do
  KUBECONFIG=$work/none KUBERNETES_MASTER=$server KUBERNETES_AUTH_TOKEN=$token KUBERNETES_TRUST_CERTIFICATES=true \
    java -cp '.:lib/*' App --spring.main.cloud-platform=kubernetes --spring.config.import=kubernetes: \
    --spring.cloud.kubernetes.config.{fail-fast=true,namespace=default,name=$name} &>app.log || cat app.log >&2
  echo "$name: $(grep ^greeting= app.log)"
done | tee observed
diff observed - <<<$'present: greeting=imported\nmissing: greeting=default'
