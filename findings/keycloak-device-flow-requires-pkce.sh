#!/usr/bin/env bash
# Keycloak 26.7.3.
#
# Expected: PKCE (RFC 7636) belongs to the authorization code flow, and the device flow (RFC 8628) defines no code
# challenge. One public client can therefore serve both a browser with enforced PKCE and a standard device client.
# Observed: the client's PKCE method also applies to the device authorization endpoint, which rejects a request that
# follows RFC 8628. The request succeeds with a code challenge.
#   RFC 8628: Missing parameter: code_challenge_method
#   with a challenge: device_code
#
# Needs JDK 21 or later, mvn, curl and python3. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
cd "$work"
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT

mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
  -Dartifact=org.keycloak:keycloak-quarkus-dist:26.7.3:tar.gz -DoutputDirectory=.
tar -xf keycloak-quarkus-dist-*.tar.gz --strip-components 1
mkdir -p data/import
cat >data/import/demo-realm.json <<'END'
{"realm": "demo", "enabled": true, "clients": [{"clientId": "app", "publicClient": true, "attributes": {
  "oauth2.device.authorization.grant.enabled": "true", "pkce.code.challenge.method": "S256"}}]}
END
bin/kc.sh start-dev --import-realm --http-host 127.0.0.1 --http-port 18439 >keycloak.log 2>&1 &
realm=http://127.0.0.1:18439/realms/demo
curl -sf --retry 150 --retry-delay 2 --retry-all-errors -o /dev/null $realm

authorize() {
  curl -s $realm/protocol/openid-connect/auth/device -d client_id=app "$@" |
    python3 -c 'import json, sys; r = json.load(sys.stdin); print("device_code" if "device_code" in r else r["error_description"])'
}
challenge=$(printf 'a%.0s' {1..43})
{
  echo "RFC 8628: $(authorize)"
  echo "with a challenge: $(authorize -d code_challenge_method=S256 -d "code_challenge=$challenge")"
} | tee observed
diff observed - <<<$'RFC 8628: Missing parameter: code_challenge_method\nwith a challenge: device_code'
