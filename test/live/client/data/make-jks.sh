#!/usr/bin/env bash
# Writes jks/ with Java's keytool: a store for each kind of key, and its certificate. The keys protect nothing.
set -euo pipefail
cd "$(dirname "$0")"
rm -rf jks && mkdir jks && cd jks
export LC_ALL=C.UTF-8

tool() { keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@" 2>/dev/null; }
store() { # NAME ALIAS STORE-PASSWORD KEY-PASSWORD OPTION...
  local entry=(-keystore "$1.jks" -storetype JKS -alias "$2" -storepass "$3")
  tool -genkeypair "${entry[@]}" -keypass "$4" -dname "CN=$1" -validity 36500 "${@:5}"
  tool -exportcert "${entry[@]}" -rfc | tr -d '\r' >"$1.pem"
}
for algorithm in RSA RSASSA-PSS DSA; do
  store "${algorithm,,}" client store-secret store-secret -keyalg $algorithm -keysize 2048
done
for curve in secp256r1 secp384r1 secp521r1; do
  store $curve client store-secret store-secret -keyalg EC -groupname $curve
done
store ed25519 client store-secret key-secret -keyalg Ed25519
store ed448 client store-secret store-secret -keyalg Ed448
store unicode 'größe-鍵-🔑' 'größe-鍵-🔑' 'ключ-🔑-é' -keyalg Ed25519
tool -genkeypair -keystore client.jceks -storetype JCEKS -storepass store-secret -keypass store-secret \
  -dname CN=client -validity 36500 -keyalg Ed25519
