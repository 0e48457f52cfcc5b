# Sourced by the benchmark scripts. Builds Holdfast, unless the first argument is --no-build, and runs a main class
# with the remaining arguments.
home=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$home/.mvn/jdk.sh"

launch() {
  main_class=$1
  shift
  holdfast_find_jdk || { echo "$(basename "$0"): no JDK 25 or newer found; set JAVA_HOME" >&2; exit 1; }
  if [ "${1-}" = --no-build ]; then
    shift
  else
    "$home/mvnw" -f "$home/pom.xml" -B -ntp -q -Pbenchmarks -DskipTests package >&2
  fi
  # This process generates the load: a large young generation keeps collections out of the measurements.
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmn1g \
    "-Dholdfast.home=$home" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$home/testing/benchmarks/target/benchmarks.jar" "dev.holdfast.benchmarks.$main_class" "$@"
}
