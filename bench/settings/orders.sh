#!/usr/bin/env bash
# Checks which of two sources wins in Spring Boot and in SmallRye Config. Needs Java 25 and Maven.
set -euo pipefail
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
mvn -q -B -f ../spring-boot/pom.xml dependency:build-classpath -Dmdep.outputFile="$work/jars"
classpath=$work:$(cat "$work/jars")
javac -cp "$classpath" -d "$work" Winner.java
status=0

# check FRAMEWORK WINNER LOSER [PREFIX OF THE WINNER'S KEY]. The folder `classes` is on the class path.
check() {
  local folder result
  folder=$(mktemp -d "$work/case-XXXXXX")
  mkdir -p "$folder/config" "$folder/classes/config"
  echo "${4:-}source: wins" >>"$folder/$2"
  echo "source: loses" >>"$folder/$3"
  result=$(cd "$folder" && java -XX:TieredStopAtLevel=1 -cp "classes:$classpath" Winner "$1" | tail -n 1)
  echo "$1: $2 ${4:+with $4 }$result against $3"
  [[ $result == wins ]] || status=1
}

check spring application.properties application.yml
check spring application.yml application.yaml
check spring application-dev.yaml application.properties
check spring application-eu.yaml application-dev.properties
check spring config/application.yaml application.properties
check spring classes/config/application.yaml classes/application.properties
for framework in spring smallrye; do
  for extension in properties yml yaml; do
    check $framework classes/application-dev.$extension classes/application.$extension
  done
done
check smallrye config/application-dev.properties config/application.properties
check smallrye classes/application.properties classes/application.properties %dev.
# Spring has the opposite order for these, so kwire assumes neither for keys that aren't Spring's.
check smallrye classes/application.yaml classes/application.properties
check smallrye classes/application.yaml classes/application-dev.properties
check smallrye classes/application.properties classes/config/application.properties
exit $status
