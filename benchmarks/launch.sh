# Sourced by the benchmarks' scripts: builds the suite, unless --no-build comes first, and runs a class with the other arguments.
home=$(cd "$(dirname "$0")/.." && pwd -P)
. "$home/.mvn/jdk.sh"

launch() {
  main_class=$1
  shift
  holdfast_find_jdk || { echo "$(basename "$0"): no JDK 25 or newer found; point JAVA_HOME at one" >&2; exit 1; }
  if [ "${1-}" = --no-build ]; then
    shift
  else
    "$home/mvnw" -f "$home/pom.xml" -B -ntp -q -DskipTests -Dspotless.check.skip=true package >&2
  fi
  # This process generates the load: a large young generation keeps collections out of the measurements.
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmn1g \
    "-Dholdfast.home=$home" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$home/benchmarks/target/benchmarks.jar" "dev.holdfast.benchmarks.$main_class" "$@"
}
