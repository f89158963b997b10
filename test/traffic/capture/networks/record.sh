#!/usr/bin/env bash
# Records the captures of this folder: kcat and a real broker, in three network namespaces. index.jsonl gets the number
# of requests of each API from the broker's request log. Needs root, iproute2, nftables, haproxy, tcpdump, kcat and Java.
set -euo pipefail
cd "$(dirname "$0")"
work=$(mktemp -d)
chmod 777 "$work"
service=10.71.9.9:9092
# The client is 10.71.1.2, the broker 10.71.2.2, and the router has .1 in both networks.
at() { ip netns exec "kwire-$1" "${@:2}"; }
finish() {
  at broker ../../../e2e/kafka/broker.sh stop "$work/broker" || true
  for name in client router broker; do ip netns pids "kwire-$name" | xargs -r kill; ip netns del "kwire-$name"; done
  rm -rf "$work"
}
../../../e2e/kafka/broker.sh resolve >/dev/null
trap finish EXIT

for name in client router broker; do ip netns add "kwire-$name"; at $name ip link set lo up; done
for end in client:1 broker:2; do
  name=${end%:*} net=10.71.${end#*:}
  ip link add eth0 netns "kwire-$name" type veth peer "to-$name" netns kwire-router
  at "$name" sh -c "ip addr add $net.2/24 dev eth0; ip link set eth0 up; ip route add default via $net.1"
  at router sh -c "ip addr add $net.1/24 dev to-$name; ip link set to-$name up"
done
at router sysctl -qw net.ipv4.ip_forward=1

cat >"$work/extra" <<END
listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9095,OUTSIDE://0.0.0.0:9192
advertised.listeners=PLAINTEXT://127.0.0.1:9092,OUTSIDE://$service
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT
END
KAFKA_HEAP=400m KAFKA_EXTRA=$work/extra at broker ../../../e2e/kafka/broker.sh start "$work/broker" >/dev/null
: >index.jsonl

# record NAME NAMESPACE RECORD_BYTES TCPDUMP_ARGUMENT...
record() {
  local name=$1 size=$3
  ip netns exec "kwire-$2" tcpdump -U -B 32768 -w "$work/$name.pcap" "${@:4}" 2>/dev/null &
  local recorder=$! kcat=(at client kcat -b $service -t "$name" -X "client.id=$name")
  sleep 2
  for _ in $(seq 30); do head -c "$size" /dev/zero | tr '\0' a; echo; done | "${kcat[@]}" -P -X batch.num.messages=1
  "${kcat[@]}" -C -c 1 -o -1 -q -X queued.min.messages=1 -X fetch.wait.max.ms=10 >/dev/null
  sleep 2
  kill $recorder && wait $recorder
  for file in "$work/$name".pcap*; do gzip -9n <"$file" >"${file##*/}.gz"; done
  grep '"listener":"OUTSIDE"' "$work/broker/requests.log" |
    grep -o "\"clientId\":\"$name\",\"requestApiKeyName\":\"[A-Z_]*" | sed 's/.*"//' | sort | uniq -c |
    awk -v name="$name" '{ list = list (NR > 1 ? "," : "") "\"" $2 "\":" $1 } END { print "{\"name\":\"" name "\",\"requests\":{" list "}}" }' >>index.jsonl
}

# Like a port that Docker publishes.
at router nft -f - <<END
table ip nat {
  chain pre { type nat hook prerouting priority -100; ip daddr ${service%:*} tcp dport 9092 dnat to 10.71.2.2:9192; }
  chain post { type nat hook postrouting priority 100; oifname "to-broker" masquerade; }
}
END
record nat router 10 -i any tcp
record rotation client 400000 -i eth0 -C 1 tcp
at router nft flush ruleset

# Like an overlay network of Kubernetes.
for end in router:1:2 broker:2:1; do
  IFS=: read -r name own other <<<"$end"
  at "$name" sh -c "ip link add overlay type vxlan id 1 dstport 8472 remote 10.71.2.$other
    ip addr add 10.71.3.$own/24 dev overlay; ip link set overlay up"
done
at router nft "table ip nat { chain pre { type nat hook prerouting priority -100; tcp dport 9092 dnat to 10.71.3.2:9192; }; }"
at broker ip route add 10.71.1.0/24 via 10.71.3.1
record vxlan broker 3000 -i eth0 udp
record vxlan-any broker 3000 -i any
at router nft flush ruleset

# Kafka doesn't read PROXY headers, so a second HAProxy takes them off.
proxy() {
  printf 'listen kafka\nmode tcp\ntimeout connect 5s\ntimeout client 1m\ntimeout server 1m\nbind %s\nserver one %s\n' "$2" "$3" >"$work/$1.cfg"
  at "$1" haproxy -D -f "$work/$1.cfg" -p "$work/$1.pid"
}
at router ip addr add ${service%:*}/32 dev lo
proxy broker "10.71.2.2:9292 accept-proxy" 127.0.0.1:9192
for version in v1:send-proxy v2:send-proxy-v2; do
  proxy router $service "10.71.2.2:9292 ${version#*:}"
  record "haproxy-${version%:*}" broker 10 -i eth0 tcp
  kill "$(cat "$work/router.pid")"
  sleep 1
done
