#!/usr/bin/env bash
# Runs a Spring Boot application over SASL_SSL with each profile of its file, then gives that file to kwire.
# Needs Java 25 and Maven.
set -euo pipefail
cd "$(dirname "$0")"
broker=../../test/e2e/kafka/broker.sh
work=$(mktemp -d)
trap '$broker stop "$work/kafka"; rm -r "$work"' EXIT
profiles=(default store-type short-session mechanism servers-in-map)

mvn -q -B dependency:build-classpath -Dmdep.outputFile="$work/jars"
javac -cp "$(cat "$work/jars")" -d "$work" RoundTrip.java
cat >"$work/extra" <<CONF
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_SSL,TLS:SSL
listener.name.sasl.ssl.keystore.location=$work/kafka/tls/broker.p12
listener.name.sasl.ssl.keystore.password=changeit
group.min.session.timeout.ms=6000
CONF
KAFKA_EXTRA=$work/extra $broker start "$work/kafka" --port 0 --sasl --tls
source "$work/kafka/env"
export SASL PLAINTEXT APP_PASSWORD=alice-secret
cp application.yml "$work/kafka/tls/ca.pem" "$work"

java -XX:TieredStopAtLevel=1 -cp "$work:$(cat "$work/jars")" RoundTrip "${profiles[@]}"
for profile in "${profiles[@]}"; do
  echo "== $profile"
  ../../kwire diagnose --config "$work/application.yml" --profile "$profile" --for 0 || echo "exit code $?"
done
