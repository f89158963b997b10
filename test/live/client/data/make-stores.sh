#!/usr/bin/env bash
# Writes stores/ with OpenSSL 3 and Java's keytool. The keys protect nothing.
# Root A signs the middle CA, which signs the broker and the client. Root B is unrelated.
set -euo pipefail
cd "$(dirname "$0")"
rm -rf stores && mkdir stores && cd stores

EC="ec -pkeyopt ec_paramgen_curve:P-256"
certificate() { # NAME KEY-TYPE ISSUER EXTENSION
  local issuer=()
  [ "$3" = self ] || issuer=(-CA "$3.pem" -CAkey "$3.key")
  # shellcheck disable=SC2086
  openssl req -x509 -config /dev/null -newkey $2 -nodes -days 36500 -subj "/CN=$1" -keyout "$1.key" -out "$1.pem" \
    "${issuer[@]}" -addext "$4" 2>/dev/null
}
certificate root-a rsa:2048 self basicConstraints=critical,CA:true
certificate root-b "$EC" self basicConstraints=critical,CA:true
certificate middle "$EC" root-a basicConstraints=critical,CA:true
certificate broker "$EC" middle subjectAltName=DNS:localhost,IP:127.0.0.1
certificate client rsa:2048 middle extendedKeyUsage=clientAuth
certificate other "$EC" root-b extendedKeyUsage=clientAuth
cat middle.pem root-a.pem >chain.pem

tool() { keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@" 2>/dev/null; }
JAVA_8=-J-Dkeystore.pkcs12.legacy
trust() { # STORE TYPE CERTIFICATE [OPTION]
  tool -importcert -keystore "$1" -storetype "$2" -storepass store-secret -alias "$3" -file "$3.pem" "${@:4}"
}
for name in root-b root-a; do
  trust trust.jks JKS $name
  trust trust.p12 PKCS12 $name
  trust trust-java8.p12 PKCS12 $name $JAVA_8
done
trust trust-b.jks JKS root-b
trust trust-open.p12 PKCS12 root-a -J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE -J-Dkeystore.pkcs12.macAlgorithm=NONE

export_store() { # STORE NAME PASSWORD [OPTION]
  openssl pkcs12 -export -out "$1" -name "$2" -in "$2.pem" -inkey "$2.key" -passout "pass:$3" "${@:4}"
}
export_store client-openssl.p12 client store-secret -certfile chain.pem
export_store client-umlaut.p12 client 'größe' -certfile chain.pem
export_store client-backslash.p12 client 'a\bc' -certfile chain.pem
export_store client-empty.p12 client '' -certfile chain.pem
export_store other.p12 other store-secret -certfile root-b.pem
copy() { # FROM TO TYPE [OPTION]
  tool -importkeystore -srckeystore "$1" -srcstorepass store-secret -destkeystore "$2" -deststoretype "$3" \
    -deststorepass store-secret "${@:4}"
}
copy client-openssl.p12 client.p12 PKCS12
copy client-openssl.p12 client-java8.p12 PKCS12 $JAVA_8
copy client-openssl.p12 client.jks JKS -srcalias client -destkeypass key-secret
copy other.p12 other.jks JKS
copy other.p12 two-keys.jks JKS
copy client-openssl.p12 two-keys.jks JKS
# One store for both uses, which also has a secret key.
cp client.p12 both.p12
trust both.p12 PKCS12 root-a
tool -genseckey -keystore both.p12 -storepass store-secret -alias secret -keyalg AES -keysize 128
openssl pkcs8 -topk8 -in client.key -out client-locked.key -passout pass:key-secret
# The middle CA has revoked the broker in one list, and nobody in the other.
touch index.txt
printf '[ca]\ndefault_ca=own\n[own]\ndatabase=index.txt\ndefault_md=sha256\ndefault_crl_days=36500\n' >ca.cnf
ca() { openssl ca -config ca.cnf -cert "$1.pem" -keyfile "$1.key" "${@:2}" 2>/dev/null; }
ca root-a -gencrl >root.crl
{ cat root.crl && ca middle -gencrl; } >none-revoked.crl
ca middle -revoke broker.pem
{ cat root.crl && ca middle -gencrl; } >broker-revoked.crl
rm index.txt* ca.cnf root.crl root-a.key root-b.key middle.key other.key chain.pem
