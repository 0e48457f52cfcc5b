#!/usr/bin/env bash
# openapi-generator-cli 7.27.0 (Maven Central), with the generator java and the library native.
#
# Expected: uniqueItems on an array of inline enum values only turns the property's List into a Set.
# Observed: the generator succeeds, but the model does not compile: toUrlQueryString iterates over the set as strings.
#   uniqueItems=false: compiles
#   uniqueItems=true: incompatible types: RolesEnum cannot be converted to String
#
# Needs Maven and a JDK 17 or later. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# The generator's jar also contains Jackson, which the client needs.
for artifact in org.openapitools:openapi-generator-cli:7.27.0 jakarta.annotation:jakarta.annotation-api:3.0.0; do
  mvn -B -q dependency:copy "-Dartifact=$artifact" -DoutputDirectory=lib >/dev/null
done

for unique in false true; do
  cat >api.yaml <<END
openapi: 3.0.3
info: {title: Nodes, version: v1}
paths: {}
components:
  schemas:
    Node:
      type: object
      properties:
        roles: {type: array, uniqueItems: $unique, items: {type: string, enum: [PRIMARY, STANDBY]}}
END
  java -jar lib/openapi-generator-cli-7.27.0.jar generate -i api.yaml -o "$unique" -g java --library native \
    -p useJakartaEe=true,openApiNullable=false >/dev/null
  result=compiles
  javac -proc:none -cp 'lib/*' -d classes -sourcepath "$unique/src/main/java" \
    "$unique/src/main/java/org/openapitools/client/model/Node.java" 2>log || result=$(sed -n 's/.*: error: //p' log)
  echo "uniqueItems=$unique: $result"
done | tee output
[ "$(cat output)" = 'uniqueItems=false: compiles
uniqueItems=true: incompatible types: RolesEnum cannot be converted to String' ]
