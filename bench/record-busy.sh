#!/usr/bin/env bash
# `bench/record-busy.sh FILE`: records a cluster of three brokers under the load of `busy-clients.py`, with the traffic between the brokers.
# You need root, tcpdump, Java, Maven and Python. Everything runs on 127.0.0.1, on ports 24010 to 24033.
set -euo pipefail

here=$(cd "$(dirname "$0")" && pwd)
broker=$here/../test/e2e/kafka/broker.sh
file=${1:?expected the file to write}
work=$(mktemp -d)
nodes=(1 2 3)
export KAFKA_REQUEST_LOG=0 KAFKA_HEAP=512m KAFKA_JVM=

clean_up() {
  if [[ -n ${dump:-} ]]; then kill -INT "$dump" || true; fi
  for node in "${nodes[@]}"; do
    if [[ -d $work/node$node ]]; then "$broker" stop "$work/node$node"; fi
  done
  rm -rf "$work"
}
trap clean_up EXIT

python3 -m venv "$work/python"
"$work/python/bin/pip" install --quiet confluent-kafka==2.16.2

# A node's broker listens on port 240N0, and its controller on 240N3.
voters=
for node in "${nodes[@]}"; do voters+="$node@127.0.0.1:240${node}3:AAAAAAAAAAAAAAAAAAAA${node}g,"; done
starts=()
for node in "${nodes[@]}"; do
  cat >"$work/extra$node" <<CONF
node.id=$node
controller.quorum.bootstrap.servers=127.0.0.1:24013,127.0.0.1:24023,127.0.0.1:24033
offsets.topic.replication.factor=3
CONF
  KAFKA_EXTRA=$work/extra$node KAFKA_FORMAT_ARGS="--initial-controllers ${voters%,}" \
    "$broker" start "$work/node$node" --port "240${node}0" &
  starts+=($!)
done
for start in "${starts[@]}"; do wait "$start"; done

tcpdump -i lo -B 1048576 -Z root -w "$file.part" 'tcp and (port 24010 or port 24020 or port 24030)' &
dump=$!
sleep 1
"$work/python/bin/python" "$here/busy-clients.py" 127.0.0.1:24010
sleep 2
kill -INT "$dump"
wait "$dump"
dump=
mv "$file.part" "$file"
