#!/usr/bin/env bash
# Helm 4.2.0 (kube-apiserver 1.34.3).
#
# Expected: --wait judges a built-in kind by its own rules, under which a ClusterIP Service is always ready.
# Observed: it first reads the condition Stalled of any object, fails, and prints that condition's message.
#   UPGRADE FAILED: resource Service/default/app not ready. status: Failed, message: set by another program
#
# Needs micromamba and openssl. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill -KILL; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/tools" -c conda-forge kubernetes-{server,client}=1.34.3 kubernetes-helm=4.2.0 etcd=3.4.16 >/dev/null
export PATH=$work/tools/bin:$PATH KUBECONFIG=$work/kubeconfig
openssl genrsa -out key 2048 2>/dev/null
token=$(openssl rand -hex 16) etcd=http://127.0.0.1:12379
echo "$token,admin,admin,system:masters" >tokens
etcd --{listen,advertise}-client-urls=$etcd --listen-peer-urls=http://127.0.0.1:12380 &>etcd.log &
kube-apiserver --etcd-servers=$etcd --{bind,advertise}-address=127.0.0.1 --secure-port=16443 --cert-dir=. \
  --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-{key,signing-key}-file=key \
  --service-account-issuer=test &>apiserver.log &
{
  kubectl config set-cluster test --server=https://127.0.0.1:16443 --insecure-skip-tls-verify
  kubectl config set-credentials admin --token="$token"
  kubectl config set-context test --cluster=test --user=admin
  kubectl config use-context test
} >/dev/null
for _ in {1..120}; do kubectl get service kubernetes &>/dev/null && break || sleep 1; done

mkdir -p app/templates
printf 'apiVersion: v2\nname: app\nversion: 1.0.0\n' >app/Chart.yaml
printf 'apiVersion: v1\nkind: Service\nmetadata: {name: app}\nspec: {ports: [{port: 80}]}\n' >app/templates/service.yaml
helm install app ./app --wait >/dev/null
kubectl patch service app --subresource status -p '{"status": {"conditions": [{"type": "Stalled", "status": "True",
  "reason": "Test", "message": "set by another program", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}' >/dev/null

if helm upgrade app ./app --wait --timeout 1m &>output; then echo "the upgrade succeeded" && exit 1; fi
grep 'UPGRADE FAILED.*Service/default/app not ready. status: Failed, message: set by another program' output
