#!/usr/bin/env bash
# Swagger UI 5.36.0.
#
# Expected: the page contains every operation of an OpenAPI document, so that the browser's search and a test find it.
# Observed: it does for up to 149 tags and operations together. From 150, it contains only those near the viewport. The
# threshold is not configurable.
#   1 tag, 148 operations: all rendered
#   1 tag, 149 operations: some rendered
#
# Needs npm and Chromium. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

npm install --silent --ignore-scripts --prefix . swagger-ui-dist@5.36.0
options=(--headless --disable-gpu --no-first-run --disable-background-networking --disable-component-update)
[ "$(id -u)" != 0 ] || options+=(--no-sandbox)

for count in 148 149; do
  cat >page.html <<END
<!doctype html>
<meta charset="utf-8">
<link rel="stylesheet" href="node_modules/swagger-ui-dist/swagger-ui.css">
<div id="ui"></div>
<script src="node_modules/swagger-ui-dist/swagger-ui-bundle.js"></script>
<script>
  const paths = {};
  for (let i = 0; i < $count; i++) paths["/r" + i] = { get: { responses: { 200: { description: "OK" } } } };
  SwaggerUIBundle({ dom_id: "#ui", spec: { openapi: "3.1.0", info: { title: "API", version: "1" }, paths } });
</script>
END
  chromium "${options[@]}" "--user-data-dir=$work/profile" --virtual-time-budget=5000 --dump-dom page.html >dom 2>/dev/null
  rendered=$(grep -o 'id="operations-default-' dom | wc -l)
  echo "1 tag, $count operations: $( ((rendered == count)) && echo all || echo some) rendered"
done | tee observed

diff - observed <<'END'
1 tag, 148 operations: all rendered
1 tag, 149 operations: some rendered
END
